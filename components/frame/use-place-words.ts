"use client";
import { useCallback } from "react";
import { useTranslations } from "use-intl";
import { useConsole } from "@/components/console/use-console";
import type { Place } from "@/components/place/place";
import { nameOf } from "@/components/tree/tree-items";

export interface PlaceWords {
  name: string;
  /** "Group in shop". */
  what: string;
}

function kindOf(place: Place) {
  if ("name" in place || "id" in place) return place.kind;
  return place.kind === "cluster" ? place.kind : "page";
}

/** What an object or page is called, what it is, and in which cluster. */
export function usePlaceWords(): (place: Place) => PlaceWords {
  const t = useTranslations("lists");
  const state = useConsole((all) => all);
  return useCallback(
    (place) => {
      const words = t(`kinds.${kindOf(place)}`);
      const cluster = "clusterId" in place && place.kind !== "cluster" && state?.clusters[place.clusterId];
      return {
        name: nameOf(place, state, (key) => t(`titles.${key}`)),
        what: cluster ? t("kindIn", { kind: words, cluster: cluster.name }) : words,
      };
    },
    [t, state],
  );
}
