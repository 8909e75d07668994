import { always, clusterReady } from "@/components/verbs/availability";
import { inCluster, type Verb } from "@/components/verbs/verb";
import { clusterDialog } from "@/components/verbs/verb-actions";

export const farmVerbs: readonly Verb[] = [
  {
    id: "farms",
    label: "farms.verbs.farms",
    asks: null,
    on: inCluster,
    section: "look",
    unavailable: always,
    run: ({ cluster }) => cluster && { do: "go", place: { kind: "farms", clusterId: cluster.id } },
  },
  {
    id: "new-farm",
    label: "farms.verbs.new-farm",
    asks: "farm.create",
    on: ["cluster", "groups", "farms"],
    section: "make",
    menus: { farms: { endOf: "new" } },
    unavailable: clusterReady,
    run: clusterDialog("new-farm", () =>
      import("@/features/load-balancing/ui/farm-wizard").then((m) => m.FarmWizard),
    ),
  },
];
