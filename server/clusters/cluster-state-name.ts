import { isFencingEnabled } from "@/compiler/editing/cluster-objects";
import type { ClusterState, NodeState } from "@/protocol/console-state";
import type { Definition } from "@/protocol/definition";
import { phrase } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";
import type { Evidence } from "@/server/clusters/evidence";
import type { Judged } from "@/server/clusters/node-state";
import { nobodyTells } from "@/server/clusters/reasons";
import { isServiceDown, isWanted } from "@/server/clusters/service-down";

type Parts = Pick<ClusterState, "nodes" | "networks" | "groups"> & {
  devices: ClusterState["fencing"]["devices"];
  /** Why another part makes the cluster degraded. */
  degraded: Phrase | null;
};

const nodeReasons: Partial<
  Record<NodeState["state"], `reason.node-${"paused" | "in-maintenance" | "unknown"}`>
> = {
  paused: "reason.node-paused",
  draining: "reason.node-paused",
  maintenance: "reason.node-in-maintenance",
  unknown: "reason.node-unknown",
};

/**
 * The cluster's own state: "down" as soon as one wanted group is out of service, "up" only when every node, network, wanted
 * group, fence device and other part works.
 */
export function clusterStateName(
  definition: Definition,
  evidence: Evidence,
  creating: boolean,
  parts: Parts,
  /** `before`: the cluster's previous state. */
  { now, before }: { now: number; before: ClusterState["state"] | null },
): Judged<ClusterState["state"]> {
  const { chosen, sides } = evidence;
  if (creating) return { state: "creating", reason: phrase("reason.creating") };
  if (sides) {
    const { one, other } = sides;
    return {
      state: "partitioned",
      reason: phrase("reason.partitioned", { one: one.join(", "), other: other.join(", ") }),
    };
  }
  if (!chosen) {
    const stopped = evidence.nodes.every(
      ({ view }) => view !== null && (view.engine === "stopped" || view.engine === "none"),
    );
    return stopped
      ? { state: "down", reason: phrase("reason.all-stopped") }
      : { state: "unknown", reason: nobodyTells(evidence) };
  }
  if (!chosen.pacemaker.quorate) return { state: "down", reason: phrase("reason.no-quorum") };
  const groups = Object.values(parts.groups);
  const down = groups.find((group) => isServiceDown(group, definition, now));
  if (down) return { state: "down", reason: phrase("reason.group-down", { group: down.name }) };
  const node = Object.values(parts.nodes).find(({ state }) => state !== "up");
  if (node)
    return {
      state: "degraded",
      reason: phrase(nodeReasons[node.state] ?? "reason.node-not-up", { node: node.name }),
    };
  const network = Object.values(parts.networks).find(({ state }) => state !== "up" && state !== "disabled");
  if (network)
    return { state: "degraded", reason: phrase("reason.network-not-up", { network: network.name }) };
  // An administrator who moves or restarts a group of a healthy cluster causes no fault.
  const byHand = evidence.changing && before === "up";
  const group = groups.find(
    (each) =>
      each.state !== "online" &&
      isWanted(each, definition) &&
      !(byHand && (each.state === "pending" || each.state === "offline")),
  );
  if (group) return { state: "degraded", reason: phrase("reason.group-not-online", { group: group.name }) };
  const device = Object.values(parts.devices).find(({ state }) => state !== "online");
  if (isFencingEnabled(definition) && device) {
    return { state: "degraded", reason: phrase("reason.fence-device-not-online", { device: device.name }) };
  }
  if (parts.degraded) return { state: "degraded", reason: parts.degraded };
  return { state: "up", reason: chosen.pacemaker.fencingEnabled ? null : phrase("reason.fencing-disabled") };
}
