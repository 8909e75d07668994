import { compilerFeatures } from "@/features/compiler";
import type { ClusterState, NodeState } from "@/protocol/console-state";
import type { Definition } from "@/protocol/definition";
import { partsOf } from "@/protocol/feature-list";
import { isVoting, votesNeeded } from "@/protocol/voting";
import type { Evidence } from "@/server/clusters/evidence";
import { isServiceDown } from "@/server/clusters/service-down";
import { isOptIn, standbysOf } from "@/server/clusters/standbys";
import { unfenceable } from "@/server/clusters/unfenceable";

type Parts = Pick<ClusterState, "nodes" | "groups" | "resources"> & {
  devices: ClusterState["fencing"]["devices"];
  watchdog?: ClusterState["fencing"]["watchdog"];
};

/**
 * How many more nodes may fail, one after the other, with every group still served. null while a node's state is
 * unknown. One limit is votes, by Corosync's own count (two nodes: two_node lets the last one continue; a voting witness
 * keeps its vote); the other is the group with the fewest nodes that can run it. 0 while a service is down, and while a
 * running resource is in maintenance or unmanaged, because the cluster would not restart it elsewhere.
 */
export function survivable(
  definition: Definition,
  { chosen }: Evidence,
  parts: Parts,
  now: number,
): number | null {
  const states = Object.values(parts.nodes).map(({ state }) => state);
  if (Object.values(parts.groups).some((group) => isServiceDown(group, definition, now))) return 0;
  if (!chosen || states.includes("unknown") || states.includes("fencing")) return null;
  if (!chosen.pacemaker.quorate) return 0;
  const nodes = new Map(chosen.pacemaker.nodes.map((node) => [node.name, node.maintenance]));
  const left = ({ active, managed, nodes: on }: (typeof chosen.pacemaker.resources)[number]) =>
    active && (!managed || on.some((name) => nodes.get(name)));
  if (chosen.pacemaker.maintenance || chosen.pacemaker.resources.some(left)) return 0;
  const served = failuresServed(definition, parts, chosen.pacemaker.fencingEnabled);
  const up = Object.values(parts.nodes).flatMap(({ name, state }) => (state === "up" ? name : []));
  const limits = partsOf(compilerFeatures, "failureLimit").map((limitOf) => limitOf(definition, up));
  return Math.max(0, Math.min(votesToSpare(definition, chosen, states), served, ...limits));
}

/** How many nodes may fail until the first group that runs now has none left. */
function failuresServed(definition: Definition, parts: Parts, fencing: boolean): number {
  const up = Object.values(parts.nodes).filter(({ state }) => state === "up").length;
  const stuck = unfenceable(definition, fencing, parts.devices, parts.watchdog);
  const running = Object.values(parts.groups).filter(({ nodes }) => nodes.length > 0);
  if (running.length === 0 || isOptIn(definition)) return stuck.length > 0 ? 0 : up - 1;
  const each = running.map((group) => {
    const { able } = standbysOf(group, parts, definition);
    // Groups of a failed node that cannot be fenced may not start elsewhere.
    if (group.nodes.some((node) => stuck.includes(node))) return 0;
    const others = group.nodes.length + able.length - 1;
    return able.some((node) => stuck.includes(node)) ? Math.min(1, others) : others;
  });
  return Math.min(...each);
}

function votesToSpare(
  { nodes }: Definition,
  { membership }: NonNullable<Evidence["chosen"]>,
  states: NodeState["state"][],
): number {
  if (membership?.neededVotes !== undefined) return membership.totalVotes - membership.neededVotes;
  const voting = states.filter((state) => isVoting(state)).length;
  return voting - votesNeeded(nodes.length);
}
