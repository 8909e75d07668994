import { engineNameOf } from "@/compiler/corosync-conf/engine-name";
import { hasForeignWitness } from "@/compiler/corosync-conf/foreign-witness";
import { phrase } from "@/protocol/phrase";
import { toProblem } from "@/protocol/problem";
import { type ClusterParts, connectedNodes } from "@/server/operations/engine/commander";
import type { StoredDefinition } from "@/server/operations/engine/definition-book";
import type { Finding, OperationRun, Participant } from "@/server/operations/engine/operation-run";
import { replaceKey } from "@/server/operations/executors/replace-key";

/** A server that left its cluster while it was off. `server/applications/departures.ts` completes what cannot be done at once. */
export interface Departure {
  serverId: string;
  clusterId: string;
  clusterName: string;
  keyFingerprint: string | null;
  witnessId: string | null;
}

export type RevokingParts = ClusterParts & { recordDeparture(departure: Departure): Promise<void> };

/**
 * Servers that are off are about to leave (L12): the witness refuses them from now on. One that stays after all gets a new key
 * when its agent connects. Returns the last step, for a cluster that goes on without them.
 */
export async function revokeServers(
  run: OperationRun,
  parts: RevokingParts,
  { clusterId, definition }: StoredDefinition,
  leaving: Participant[],
): Promise<() => Promise<void>> {
  if (leaving.length === 0) return async () => {};
  const keyFingerprint = await readFingerprint(run, connectedNodes(run, definition));
  const witness = definition.witness && parts.participant(definition.witness.serverId);
  const hasWitness = witness || hasForeignWitness(definition) || parts.stateOf(clusterId)?.witness;
  for (const { name: node, serverId } of leaving) {
    await parts.recordDeparture({
      serverId,
      clusterId,
      clusterName: engineNameOf(definition),
      keyFingerprint,
      witnessId: witness?.serverId ?? null,
    });
    if (!hasWitness) continue;
    const title = phrase("step.witness-revoke", { node });
    await run.check(title, { node, section: phrase("section.witness") }, async (): Promise<Finding> => {
      if (!witness) return mayVoteFor(node);
      const revoked = await run.task(witness, "witness.revoke", { serverId }).catch(() => null);
      if (!revoked) return { state: "warning", finding: phrase("witness.revokes-later", { node }) };
      return revoked.isKnown ? { state: "succeeded", finding: null } : mayVoteFor(node);
    });
  }
  const warn = (code: "key.none" | "key.replaced-later") =>
    run.check(phrase("step.take-key"), {}, async () => ({ state: "warning", finding: phrase(code) }));
  return () =>
    keyFingerprint === null
      ? warn("key.none")
      : replaceKey(run, { clusterId }, parts).catch(() => warn("key.replaced-later"));
}

async function readFingerprint(run: OperationRun, nodes: Participant[]): Promise<string | null> {
  for (const node of nodes)
    try {
      return (await run.task(node, "cluster.read-configuration", {})).authkeyFingerprint;
    } catch (thrown) {
      // An earlier attempt to destroy the cluster has cleaned this node.
      if (toProblem(thrown).code !== "corosync-conf.missing") throw thrown;
    }
  return null;
}

/** Other tools set the witness up, or the node has been off since before the witness registered its clients. */
const mayVoteFor = (node: string): Finding => ({
  state: "warning",
  finding: phrase("witness.may-vote-for", { node }),
  why: phrase("witness.may-vote-for.why", { node }),
  remedy: phrase("witness.may-vote-for.remedy", { node }),
});

export async function announceCleanUp(run: OperationRun, left: Participant[]): Promise<void> {
  for (const { name: node } of left)
    await run.check(
      phrase("step.clean-up", { node }),
      { node, section: phrase("section.clean-up") },
      async () => ({
        state: "warning",
        finding: phrase("application.cleaned-later", { node }),
      }),
    );
}
