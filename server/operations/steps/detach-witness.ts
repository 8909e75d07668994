import { engineNameOf } from "@/compiler/corosync-conf/engine-name";
import { hasQuorum } from "@/compiler/corosync-conf/has-quorum";
import { withoutWitness } from "@/compiler/editing/edit-witness";
import type { Definition } from "@/protocol/definition";
import { phrase, problemError } from "@/protocol/phrase";
import { isVoting, votesNeeded } from "@/protocol/voting";
import type { ClusterParts } from "@/server/operations/engine/commander";
import type { OperationRun } from "@/server/operations/engine/operation-run";
import { Rollback } from "@/server/operations/engine/rollback";
import { type OnCluster, restoreWitness } from "@/server/operations/steps/attach-witness";
import { distributeConf } from "@/server/operations/steps/link-steps";
import { disconnect, retire } from "@/server/operations/steps/release-witness";

type Parts = Pick<ClusterParts, "nodeState" | "participant" | "namesAtWitness">;
type Present = Pick<OnCluster, "clusterId" | "nodes">;

/**
 * The witness of a definition has no vote any more; the nodes that are there must have a majority without it. Answers
 * the definition as it is then.
 * @throws ProblemError `witness.needed` | what a task throws
 */
export async function detachWitness(
  run: OperationRun,
  definition: Definition,
  { clusterId, nodes, on }: Omit<OnCluster, "replaces">,
  parts: Parts,
): Promise<Definition> {
  const { witness } = definition;
  if (!witness) return definition;
  requireDetachable(definition, clusterId, parts);
  const section = phrase("section.witness");
  const without = withoutWitness(definition);
  const engineName = engineNameOf(definition);
  const rollback = new Rollback();
  try {
    rollback.add(() => distributeConf(run, nodes, definition, engineName, on, phrase("section.undo")));
    await distributeConf(run, nodes, without, engineName, on, section);
    // From here on the keys may be gone. The file alone would make the nodes wait for a vote that never comes.
    rollback.clear();
    rollback.add(() =>
      restoreWitness(run, definition, { clusterId, nodes, on, replaces: engineName }, parts),
    );
    await disconnect(run, nodes, section);
  } catch (thrown) {
    throw await rollback.after(thrown);
  }
  await retire(run, { clusterId, definition }, parts, section);
  return without;
}

/** Completes a detach that failed halfway. Call it when the witness has left the nodes' Corosync. */
export async function finishDetach(
  run: OperationRun,
  definition: Definition,
  { clusterId, nodes }: Present,
  parts: Parts,
): Promise<void> {
  const section = phrase("section.witness");
  // The earlier fault may recur. Its step shows it, and a client without a vote must not block the change.
  await disconnect(run, nodes, section).catch(() => {});
  await retire(run, { clusterId, definition }, parts, section);
}

/** @throws ProblemError `witness.needed` */
export function requireDetachable(definition: Definition, clusterId: string, parts: Parts): void {
  const voting = definition.nodes
    .map(({ name }) => name)
    .filter((node) => isVoting(parts.nodeState(clusterId, node)));
  if (!hasQuorum(withoutWitness(definition), voting)) throw stillNeeded(definition, voting.length);
}

const stillNeeded = ({ name, nodes }: Definition, there: number) =>
  problemError({
    code: "witness.needed",
    // Only API clients get `needed`: with unequal votes, no number of nodes is right.
    params: { cluster: name, there, needed: Math.max(there + 1, votesNeeded(nodes.length)) },
  });
