import { withNodesFollowed } from "@/compiler/applications/follow-nodes";
import { requireAsDecided } from "@/compiler/corosync-conf/require-as-decided";
import { checkAddedNode } from "@/compiler/editing/check-added-node";
import { type AddedNode, withNode, withoutNode } from "@/compiler/editing/edit-nodes";
import { withoutWitness } from "@/compiler/editing/edit-witness";
import { addedNodeId } from "@/compiler/editing/next-node-id";
import { problemsOf, requireNone } from "@/compiler/field-problems";
import { requireDataSafe } from "@/compiler/safety/check-data";
import { dangersOfChange, requireSafe } from "@/compiler/safety/check-safety";
import { requireValid } from "@/compiler/validate-definition";
import type { ClusterState, NodeState } from "@/protocol/console-state";
import type { Definition } from "@/protocol/definition";
import type { RequestOf } from "@/protocol/operation";
import { problemError } from "@/protocol/phrase";
import { requireConfWritable } from "@/server/operations/checks/require-supported";
import type { Participant } from "@/server/operations/engine/operation-run";
import { requireAgents } from "@/server/operations/steps/change-links";

/** The definition with a new node. @throws ProblemError if that is invalid, or harms a service or its data */
export function definitionWith(
  before: Definition,
  { serverId, interfaces, plugs, fenceDevices }: RequestOf<"cluster.add-node">,
  name: string,
): Definition {
  const node = { name, serverId, description: "", paused: null, nodeId: addedNodeId(before, interfaces) };
  const entry: AddedNode = { node, interfaces, plugs, fenceDevices };
  requireNone(problemsOf((report) => checkAddedNode(before, entry, report)));
  return followedSafely(before, withNode(before, entry));
}

/** The definition after an eviction. @throws ProblemError if that is invalid, or harms a service or its data */
export function definitionWithout(
  before: Definition,
  { node, abandonData }: RequestOf<"node.evict">,
  state: ClusterState | null,
): Definition {
  requireConfWritable(state, node);
  const definition = followedSafely(before, withoutNode(before, node));
  requireDataSafe(before, definition, state, { abandonData });
  return definition;
}

function followedSafely(before: Definition, changed: Definition): Definition {
  const definition = withNodesFollowed(before, changed);
  requireValid(definition);
  for (const stage of [withoutWitness(definition), definition]) requireAsDecided(stage, before);
  requireSafe(before, definition);
  // The witness leaves for the change, and may fail to return.
  const alone = dangersOfChange(before, withoutWitness(definition)).caused;
  const early = alone.find(({ phrase }) => phrase.code === "safety.no-majority-before-fencing");
  if (early)
    throw problemError({
      code: "evict.starts-before-fencing",
      params: { group: String(early.phrase.params.group) },
    });
  return definition;
}

/** If a node returns with the old list of nodes, Corosync forms memberships without end and takes a whole processor. */
export function requireNoneAwayToAdd(away: Participant[]): void {
  if (away.length > 0) throw problemError({ code: "add-node.nodes-away", params: { nodes: namesOf(away) } });
}

/** `away`: of the nodes that stay. */
export function requireNoneAwayToEvict(
  away: Participant[],
  { witness }: Definition,
  node: string,
  state: NodeState["state"] | null,
): void {
  if (witness) requireAgents(away);
  // Of two nodes that are lost for good, one must be evicted first.
  if (away.length > 0 && state !== "down")
    throw problemError({ code: "evict.nodes-away", params: { nodes: namesOf(away), node } });
}

const namesOf = (nodes: { name: string }[]): string => nodes.map(({ name }) => name).join(", ");
