import { clusterReady } from "@/components/verbs/availability";
import { inCluster, type Verb } from "@/components/verbs/verb";
import { clusterDialog } from "@/components/verbs/verb-actions";

export const consolePairVerbs: readonly Verb[] = [
  {
    id: "move-console",
    label: "consolePair.verbs.move-console",
    asks: "cluster.move-console",
    on: inCluster,
    section: "make",
    menus: { file: { endOf: "more" } },
    unavailable: clusterReady,
    run: clusterDialog("move-console", () =>
      import("@/features/console-pair/ui/move-console").then((m) => m.MoveConsole),
    ),
  },
];
