"use client";
import { usePathname, useRouter } from "next/navigation";
import { createContext, useCallback, useContext, useMemo, useState, useTransition } from "react";
import { useConsole } from "@/components/console/use-console";
import { addressOf, type Place, placeOf } from "@/components/place/place";

export function usePlace(): Place | null {
  const path = usePathname();
  return useMemo(() => placeOf(path), [path]);
}

/** Goes there; of the frame. */
export const GoContext = createContext<(place: Place) => void>(() => undefined);
export const useGo = () => useContext(GoContext);

/** How the frame's contents go elsewhere, and where they go to as long as the page has not come. */
export function useGoing(): { go: (place: Place) => void; destination: Place | null } {
  const router = useRouter();
  const [isGoing, startGoing] = useTransition();
  const [destination, setDestination] = useState<Place | null>(null);
  const go = useCallback(
    (place: Place) => {
      setDestination(place);
      startGoing(() => router.push(addressOf(place)));
    },
    [router],
  );
  return { go, destination: isGoing ? destination : null };
}

/** The rows that are chosen. */
export interface Selection {
  selected: readonly Place[];
  select: (places: readonly Place[]) => void;
}
export const nothingSelected: readonly Place[] = [];
export const SelectionContext = createContext<Selection>({
  selected: nothingSelected,
  select: () => undefined,
});
export const useSelection = () => useContext(SelectionContext);

/**
 * What the commands of menu, toolbar, keyboard and palette act on: the selected rows, else the object of the page. During
 * navigation it is the next page, not the page still shown. On the dashboard it is the only cluster, if there is one.
 */
export function useTargets(
  place: Place | null,
  selected: readonly Place[],
  destination: Place | null,
): readonly Place[] {
  const onlyCluster = useConsole((state) => {
    const [first, ...others] = Object.keys(state.clusters);
    return others.length === 0 ? first : undefined;
  });
  return useMemo(() => {
    const page = destination ?? place;
    if (selected.length > 0 && !destination) return selected;
    if (page?.kind === "dashboard" && onlyCluster) return [{ kind: "cluster", clusterId: onlyCluster }];
    return page ? [page] : nothingSelected;
  }, [place, selected, destination, onlyCluster]);
}
