import { groupsOf } from "@/compiler/editing/cluster-objects";
import { failbackOf } from "@/compiler/editing/failback";
import { allowedNodesOf, runsOnOneNode } from "@/compiler/editing/group-rules";
import type { MoveRequest } from "@/features/planning/protocol-moves";
import type { Definition } from "@/protocol/definition";
import { phrase } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";

/** Why the definition does not allow this move; null: it does. */
export function moveObstacle(
  definition: Definition,
  { group, node }: Pick<MoveRequest, "group" | "node">,
): Phrase | null {
  const params = { group, node, cluster: definition.name };
  const found = groupsOf(definition).find(({ name }) => name === group);
  if (!found) return phrase("group.unknown", params);
  if (!definition.nodes.some(({ name }) => name === node)) return phrase("node.unknown", params);
  if (found.resources.length === 0) return phrase("group.empty", params);
  if (found.kind === "clone" || found.kind === "bundle") return phrase("scheduled-move.everywhere", params);
  if (!allowedNodesOf(definition, found).includes(node)) return phrase("scheduled-move.banned", params);
  const [home = node] = found.preferredOwners;
  const failsBack = runsOnOneNode(found) && home !== node && failbackOf(definition, group).when === "at-once";
  return failsBack ? phrase("scheduled-move.fails-back", { group, home }) : null;
}
