import type { ClusterState, NodeState } from "@/protocol/console-state";

/** How many of a cluster's nodes must run for quorum without a witness. With two, Corosync's `two_node` makes one enough. */
export const votesNeeded = (nodes: number): number => (nodes === 2 ? 1 : Math.floor(nodes / 2) + 1);

/** Whether a node is known to vote. A joining node's Corosync may not be a member yet, unless no vote is missing. */
export function isVoting(
  state: NodeState["state"] | null | undefined,
  quorum?: ClusterState["quorum"],
): boolean {
  if (state === "joining") return !!quorum && quorum.votes >= quorum.expected;
  return state === "up" || state === "paused" || state === "draining" || state === "maintenance";
}
