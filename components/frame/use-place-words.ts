"use client";
import { useCallback } from "react";
import { useTranslations } from "use-intl";
import { useConsole } from "@/components/console/use-console";
import type { Place } from "@/components/place/place";
import { nameOf } from "@/components/tree/tree-items";
import { applicationNames } from "@/protocol/application-service";
import type { ClusterState } from "@/protocol/console-state";

export interface PlaceWords {
  name: string;
  /** "Group in shop". */
  what: string;
}

function kindOf(place: Place) {
  if ("name" in place || "id" in place) return place.kind;
  return place.kind === "cluster" ? place.kind : "page";
}

/** The application of a group that is not its main group. */
function wholeOf({ applications }: ClusterState, group: string): string | undefined {
  const name = applicationNames(applications).get(group);
  return name === group ? undefined : name;
}

/** What an object or page is called, what it is, and in which cluster. */
export function usePlaceWords(): (place: Place) => PlaceWords {
  const t = useTranslations("lists");
  const state = useConsole((all) => all);
  return useCallback(
    (place) => {
      const cluster = "clusterId" in place && place.kind !== "cluster" && state?.clusters[place.clusterId];
      const application = cluster && place.kind === "group" && wholeOf(cluster, place.name);
      const words = application ? t("partOf", { application }) : t(`kinds.${kindOf(place)}`);
      return {
        name: nameOf(place, state, (key) => t(`titles.${key}`)),
        what: cluster ? t("kindIn", { kind: words, cluster: cluster.name }) : words,
      };
    },
    [t, state],
  );
}
