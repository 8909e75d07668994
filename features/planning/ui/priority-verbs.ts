import { clusterReady } from "@/components/verbs/availability";
import { inCluster, type Verb } from "@/components/verbs/verb";
import { clusterDialog } from "@/components/verbs/verb-actions";

export const priorityVerbs: readonly Verb[] = [
  {
    id: "set-priorities",
    label: "priorities.verbs.set-priorities",
    asks: "configuration.change",
    on: inCluster,
    section: "state",
    menus: { planning: { before: "more" } },
    unavailable: clusterReady,
    run: clusterDialog("set-priorities", () =>
      import("@/features/planning/ui/set-priorities").then((m) => m.SetPriorities),
    ),
  },
];
