import { useCallback, useMemo, useSyncExternalStore } from "react";
import { useYou } from "@/components/console/use-console";
import { readKept, writeKept } from "@/components/ui/kept";
import type { PendingChange } from "@/features/planning/model/pending-change";

function subscribe(listener: () => void): () => void {
  addEventListener("storage", listener);
  return () => removeEventListener("storage", listener);
}

/** Returns false if the browser refused to store them. */
type Update = (change: (before: PendingChange[]) => PendingChange[]) => boolean;

/** The user's pending changes of a cluster, the same in all tabs of this browser. */
export function usePendingChanges(clusterId: string): [PendingChange[], Update] {
  const name = `pending changes ${useYou()?.user.id} ${clusterId}`;
  const stored = useSyncExternalStore(
    subscribe,
    () => JSON.stringify(read(name)),
    () => "[]",
  );
  const update = useCallback<Update>(
    (change) => {
      const next = change(read(name));
      writeKept(name, next);
      // Browsers notify only the other tabs.
      dispatchEvent(new Event("storage"));
      return read(name).length === next.length;
    },
    [name],
  );
  return [useMemo(() => JSON.parse(stored), [stored]), update];
}

const read = (name: string): PendingChange[] => readKept<PendingChange[]>(name) ?? [];
