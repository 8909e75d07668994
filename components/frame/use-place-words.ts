"use client";
import { useCallback } from "react";
import { useTranslations } from "use-intl";
import { useConsole } from "@/components/console/use-console";
import type { Place } from "@/components/place/place";
import { nameOf } from "@/components/tree/tree-items";
import { mainGroupOf } from "@/protocol/application-service";
import type { ConsoleState } from "@/protocol/console-state";

export interface PlaceWords {
  name: string;
  /** "Group in shop". */
  what: string;
}

function kindOf(place: Place) {
  if ("name" in place || "id" in place) return place.kind;
  return place.kind === "cluster" ? place.kind : "page";
}

/** The application of a place that is one of its parts, other than its main group. */
export function wholeOf(place: Place, state: ConsoleState | null): string | undefined {
  if (place.kind !== "group") return undefined;
  const cluster = state?.clusters[place.clusterId];
  const main = cluster && mainGroupOf(cluster, place.name);
  return main === place.name ? undefined : main;
}

/** What an object or page is called, what it is, and in which cluster. */
export function usePlaceWords(): (place: Place) => PlaceWords {
  const t = useTranslations("lists");
  const state = useConsole((all) => all);
  return useCallback(
    (place) => {
      const cluster = "clusterId" in place && place.kind !== "cluster" && state?.clusters[place.clusterId];
      const application = wholeOf(place, state);
      const words = application ? t("partOf", { application }) : t(`kinds.${kindOf(place)}`);
      return {
        name: nameOf(place, state, (key) => t(`titles.${key}`)),
        what: cluster ? t("kindIn", { kind: words, cluster: cluster.name }) : words,
      };
    },
    [t, state],
  );
}
