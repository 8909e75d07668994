import { clusterReady } from "@/components/verbs/availability";
import { inCluster, type Verb } from "@/components/verbs/verb";
import { clusterDialog } from "@/components/verbs/verb-actions";

export const standbyVerbs: readonly Verb[] = [
  {
    id: "pair-applications",
    label: "mutualStandby.verbs.pair-applications",
    asks: "configuration.change",
    on: inCluster,
    section: "state",
    menus: { planning: { before: "more" } },
    unavailable: clusterReady,
    run: clusterDialog("pair-applications", () =>
      import("@/features/planning/ui/pair-dialogs").then((m) => m.PairApplications),
    ),
  },
];
