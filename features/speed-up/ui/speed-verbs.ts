import { clusterReady } from "@/components/verbs/availability";
import { inCluster, type Verb } from "@/components/verbs/verb";
import { clusterDialog } from "@/components/verbs/verb-actions";

export const speedVerbs: readonly Verb[] = [
  {
    id: "speed-up",
    label: "speedUp.verbs.speed-up",
    asks: "configuration.change",
    on: inCluster,
    section: "state",
    menus: { cluster: { before: "detection-timing" } },
    unavailable: clusterReady,
    run: clusterDialog("speed-up", () => import("@/features/speed-up/ui/speed-up").then((m) => m.SpeedUp)),
  },
];
