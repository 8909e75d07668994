import { engineNameOf } from "@/compiler/corosync-conf/engine-name";
import { UNIT_RELOAD_SECONDS } from "@/protocol/agent-task";
import { phrase } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";
import type { ClusterParts } from "@/server/operations/engine/commander";
import type { StoredDefinition } from "@/server/operations/engine/definition-book";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";
import { settleAll } from "@/server/operations/engine/settle-all";

/** How long the nodes' connections to the witness may take to end. */
const SECONDS = 30;

/** Stops the nodes' clients and deletes their keys. Call it only when Corosync no longer counts the witness's vote. */
export const disconnect = (run: OperationRun, nodes: Participant[], section: Phrase) =>
  settleAll(
    nodes
      .filter((node) => run.isConnected(node))
      .map((node) =>
        run.step(phrase("step.witness-disconnect", { node: node.name }), { node: node.name, section }, () =>
          run.task(node, "witness.disconnect", {}, UNIT_RELOAD_SECONDS + 75),
        ),
      ),
  );

/** Stops the witness's service, unless another cluster uses it. An unreachable witness is only a warning. */
export async function retire(
  run: OperationRun,
  { clusterId, definition }: Pick<StoredDefinition, "clusterId" | "definition">,
  parts: Pick<ClusterParts, "participant" | "namesAtWitness">,
  section: Phrase,
): Promise<void> {
  if (!definition.witness) return;
  const witness = parts.participant(definition.witness.serverId);
  const clusterName = engineNameOf(definition);
  const title = phrase("step.witness-retire", { node: witness.name });
  await run.check(title, { node: witness.name, section }, async () => {
    // The witness itself knows only the clusters that are connected now.
    const isShared = parts.namesAtWitness(witness.serverId, clusterId).length > 0;
    const ended = isShared
      ? { stopped: false }
      : await run
          .task(witness, "witness.retire", { clusterName, seconds: SECONDS }, SECONDS + 30)
          .catch(() => null);
    if (!ended)
      return {
        state: "warning",
        finding: phrase("witness.not-retired", { node: witness.name }),
        why: phrase("witness.not-retired.why"),
        remedy: phrase("witness.not-retired.remedy"),
      };
    return {
      state: "succeeded",
      finding: ended.stopped ? phrase("witness.stopped") : phrase("witness.serves-others"),
    };
  });
}
