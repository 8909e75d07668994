import type { AttentionRemedy } from "@/protocol/attention";
import type { NodeState } from "@/protocol/console-state";
import { canFence } from "@/protocol/fencing";
import { knownFencingMs } from "@/protocol/head-start";
import { cannotBeFenced } from "@/server/attention/cannot-be-fenced";
import type { Situation } from "@/server/attention/situation";
import { FENCING_HANGS_MS } from "@/server/clusters/service-down";

/** Commands after which the node can run groups again. */
export function nodeRemedies(
  { name: node, state, agent, reason, since }: NodeState,
  situation: Situation,
): AttentionRemedy[] {
  const { cluster, now } = situation;
  const hasSwitch = Object.values(cluster.fencing.devices).some(
    // Without quorum the cluster stops its fence devices, but still uses them for a manual request.
    (device) =>
      (device.state === "online" || cluster.quorum?.quorate === false) && canFence(device.plugs, node),
  );
  const backOn = (): AttentionRemedy[] => {
    if (agent === "connected") return [{ do: "start-service", node }];
    return hasSwitch ? [{ do: "power-on", node }] : [];
  };
  switch (state) {
    case "paused":
    case "draining":
      return [{ do: "resume", node }];
    case "maintenance":
      return cluster.maintenance
        ? [{ do: "end-maintenance", kind: "cluster", name: cluster.name }]
        : [{ do: "end-maintenance", kind: "node", name: node }];
    case "fencing": {
      // A wrong confirmation can destroy data, so it is not offered while the device may still succeed.
      const isOverdue = since === null || now - since >= FENCING_HANGS_MS + knownFencingMs(node, cluster);
      return isOverdue || cannotBeFenced(node, situation) ? [{ do: "confirm-off", node }] : [];
    }
    case "down":
      // An interrupted eviction leaves it so, and there is nothing to start.
      if (reason?.code === "reason.no-cluster-here") return [{ do: "evict", node }];
      return backOn();
    case "unknown":
      // Without quorum the cluster cannot tell whether the node is off, and it needs its vote.
      if (cluster.quorum?.quorate !== false) return [];
      return agent !== "connected" || reason?.code === "reason.unclean-stopped" ? backOn() : [];
    default:
      return [];
  }
}
