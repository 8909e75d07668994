import { useSyncExternalStore } from "react";

const noChanges = () => () => {};

/** False while the page is only the server's HTML, whose buttons have no handlers yet. */
export const useHydrated = (): boolean =>
  useSyncExternalStore(
    noChanges,
    () => true,
    () => false,
  );
