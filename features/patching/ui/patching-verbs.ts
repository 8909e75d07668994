import { clusterReady } from "@/components/verbs/availability";
import { inCluster, type Verb } from "@/components/verbs/verb";
import { clusterDialog, confirmed } from "@/components/verbs/verb-actions";
import { nodeOf } from "@/components/verbs/verb-target";

export const patchingVerbs: readonly Verb[] = [
  {
    id: "update-servers",
    label: "patching.verbs.update-servers",
    asks: "cluster.update-servers",
    on: inCluster,
    section: "state",
    menus: { cluster: { before: "update-agents" } },
    unavailable: clusterReady,
    run: clusterDialog("update-servers", () =>
      import("@/features/patching/ui/update-servers").then((m) => m.UpdateServers),
    ),
  },
  {
    id: "schedule-updates",
    label: "patching.verbs.schedule-updates",
    asks: "setUpdateWindow",
    on: inCluster,
    section: "state",
    menus: { cluster: { before: "update-agents" } },
    unavailable: clusterReady,
    run: clusterDialog("schedule-updates", () =>
      import("@/features/patching/ui/schedule-updates").then((m) => m.ScheduleUpdates),
    ),
  },
  {
    id: "restart-server",
    label: "patching.verbs.restart-server",
    asks: "node.restart-server",
    on: ["node"],
    section: "state",
    unavailable: (target) => clusterReady(target) ?? (nodeOf(target)?.state === "up" ? null : "node-not-up"),
    run: ({ place }) =>
      place?.kind === "node"
        ? confirmed({ type: "node.restart-server", clusterId: place.clusterId, node: place.name })
        : null,
  },
];
