import { engineNameOf } from "@/compiler/corosync-conf/engine-name";
import { hasForeignWitness } from "@/compiler/corosync-conf/foreign-witness";
import { namesWitness } from "@/compiler/corosync-conf/names-witness";
import { withoutWitness } from "@/compiler/editing/edit-witness";
import { phrase, problemError } from "@/protocol/phrase";
import { isVoting } from "@/protocol/voting";
import { type ClusterParts, connectedNodes, participantsOf } from "@/server/operations/engine/commander";
import type { StoredDefinition } from "@/server/operations/engine/definition-book";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";
import { attachWitness } from "@/server/operations/steps/attach-witness";
import { putConfBack } from "@/server/operations/steps/put-conf-back";
import { readConf } from "@/server/operations/steps/read-conf";
import { disconnect } from "@/server/operations/steps/release-witness";

type Parts = Pick<ClusterParts, "nodeState" | "participant" | "namesAtWitness">;

/**
 * Plans how corosync.conf is restored together with the witness, and returns the work. The file alone is not enough where
 * the witness has come or gone, as after a change that failed halfway.
 * @throws ProblemError `witness.not-restorable`
 */
export async function planConfRestore(
  run: OperationRun,
  parts: Parts,
  { clusterId, definition }: StoredDefinition,
  on: Participant,
): Promise<() => Promise<void>> {
  const nodes = participantsOf(definition);
  const confs = await Promise.all(connectedNodes(run, definition).map((node) => readConf(run, node)));
  const named = confs.flatMap((conf) => (conf === null ? [] : [namesWitness(conf)]));
  const areAllUp = nodes.every(
    (node) => run.isConnected(node) && isVoting(parts.nodeState(clusterId, node.name)),
  );
  if (definition.witness && named.includes(false)) {
    // The keys may be gone. Until the witness votes again, the nodes alone must have the majority of all votes.
    if (!areAllUp || !run.isConnected(parts.participant(definition.witness.serverId)))
      throw problemError({ code: "witness.not-restorable" });
    return async () => {
      await putConfBack(run, withoutWitness(definition), on);
      await attachWitness(
        run,
        definition,
        { clusterId, nodes, on, replaces: engineNameOf(definition) },
        parts,
      );
    };
  }
  const isSurplus = !definition.witness && !hasForeignWitness(definition) && named.includes(true);
  return async () => {
    await putConfBack(run, definition, on);
    // A missing node may still have the witness in its file, and would get the vote once the others disconnect.
    if (isSurplus && areAllUp) await disconnect(run, nodes, phrase("section.witness"));
  };
}
