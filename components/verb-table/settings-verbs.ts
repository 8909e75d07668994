import { ClipboardCheck } from "lucide-react";
import { changeable, clusterReady } from "@/components/verbs/availability";
import { inCluster, type Verb } from "@/components/verbs/verb";
import { clusterDialog, confirmed } from "@/components/verbs/verb-actions";

export const settingsVerbs: readonly Verb[] = [
  {
    id: "validate",
    icon: ClipboardCheck,
    asks: "cluster.validate",
    on: inCluster,
    section: "state",
    unavailable: changeable,
    run: clusterDialog("validate", () =>
      import("@/components/configuration/validate-cluster").then((m) => m.ValidateCluster),
    ),
  },
  {
    id: "replace-key",
    asks: "cluster.replace-key",
    on: inCluster,
    section: "state",
    unavailable: clusterReady,
    run: ({ cluster }) => cluster && confirmed({ type: "cluster.replace-key", clusterId: cluster.id }),
  },
  {
    id: "approval",
    asks: "cluster.approval",
    on: inCluster,
    section: "state",
    unavailable: changeable,
    run: clusterDialog("approval", () =>
      import("@/components/approval/set-approval").then((m) => m.SetApproval),
    ),
  },
  {
    id: "configure-quorum",
    asks: "configuration.change",
    on: inCluster,
    section: "state",
    unavailable: clusterReady,
    run: clusterDialog("configure-quorum", () =>
      import("@/components/quorum/configure-quorum").then((m) => m.ConfigureQuorum),
    ),
  },
  {
    id: "detection-timing",
    asks: "configuration.change",
    on: inCluster,
    section: "state",
    unavailable: clusterReady,
    run: clusterDialog("detection-timing", () =>
      import("@/components/timing/detection-timing").then((m) => m.DetectionTiming),
    ),
  },
];
