import { always } from "@/components/verbs/availability";
import { inCluster, type Verb } from "@/components/verbs/verb";

export const performanceVerbs: readonly Verb[] = [
  {
    id: "performance",
    label: "nodePerformance.verbs.performance",
    asks: null,
    on: inCluster,
    section: "look",
    menus: { node: { endOf: "show" } },
    unavailable: always,
    run: ({ cluster, place }) =>
      cluster && {
        do: "go",
        place: {
          kind: "performance",
          clusterId: cluster.id,
          ...(place?.kind === "node" && { node: place.name }),
        },
      },
  },
];
