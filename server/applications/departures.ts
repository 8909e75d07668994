import { randomUUID } from "node:crypto";
import { engineNameOf } from "@/compiler/corosync-conf/engine-name";
import type { Definition } from "@/protocol/definition";
import { isVoting } from "@/protocol/voting";
import { prepareApplications } from "@/server/applications/lifecycle-steps";
import type { Database } from "@/server/database/database";
import type { FeatureParts } from "@/server/feature-parts";
import type { ClusterParts } from "@/server/operations/engine/commander";
import { OperationRun, type Participant } from "@/server/operations/engine/operation-run";
import { settleAll } from "@/server/operations/engine/settle-all";
import { connectToWitness } from "@/server/operations/steps/attach-witness";
import type { Departure } from "@/server/operations/steps/revoke-servers";

export type CatchUpParts = Pick<FeatureParts, "hub" | "clusters" | "operations" | "database" | "log"> & {
  executorParts: ClusterParts;
};

const REQUESTER = "(a server left)";

export async function recordDeparture({ prisma }: Database, departure: Departure): Promise<void> {
  const { serverId } = departure;
  await prisma.departure.upsert({ where: { serverId }, create: departure, update: departure });
}

export async function forgetDeparture({ prisma }: Database, serverId: string): Promise<void> {
  await prisma.departure.deleteMany({ where: { serverId } });
}

/** Without those whose server is a node after all, because the operation failed. */
async function departuresOf(
  { database, clusters }: CatchUpParts,
  where: Partial<Departure>,
): Promise<Departure[]> {
  const all = await database.prisma.departure.findMany({ where });
  return all.filter(({ serverId }) => !clusters.ofServer(serverId));
}

const keyOf = async ({ hub }: CatchUpParts, serverId: string): Promise<string | null> =>
  (await hub.runTask(serverId, "cluster.read-configuration", {})).authkeyFingerprint;

/** A witness may have been off when servers left. */
export async function revokeMissed(parts: CatchUpParts, witnessId: string): Promise<void> {
  for (const { serverId } of await departuresOf(parts, { witnessId }))
    await parts.hub.runTask(witnessId, "witness.revoke", { serverId });
}

/** Removes the cluster's configuration and keys from a server that was off when it left. Its data stays. */
export async function cleanUpIfLeft(parts: CatchUpParts, serverId: string): Promise<void> {
  const { hub, clusters, database, log, executorParts } = parts;
  const [departure] = await departuresOf(parts, { serverId });
  if (!departure) return;
  const { clusterId, clusterName } = departure;
  if (await isUnchanged(parts, departure)) {
    if (clusters.ofServer(serverId)) return;
    const run = new OperationRun(randomUUID(), "console", hub, () => {});
    const node = executorParts.participant(serverId);
    const finish = await prepareApplications(run, executorParts, "cleanEvictedServer", { node });
    await run.task(node, "cluster.remove", { clusterName, seconds: 60 }, 90);
    await finish();
    for (const { state, finding, problem } of run.steps)
      if (state !== "succeeded")
        log.warn({ server: serverId, finding, problem }, "something stays on a server that left");
    log.info({ server: serverId, cluster: clusterId }, "removed the configuration from a server that left");
  }
  await forgetDeparture(database, serverId);
}

/** Whether the server still has the configuration of the cluster that it left. Names repeat, so its key must prove it (L8). */
async function isUnchanged(parts: CatchUpParts, departure: Departure): Promise<boolean> {
  const { serverId, clusterId, clusterName, keyFingerprint } = departure;
  const found = parts.clusters.report(serverId).host?.existingCluster;
  if (!found?.corosyncConf || (found.name ?? "") !== clusterName) return false;
  const own = await keyOf(parts, serverId);
  const state = parts.clusters.state(clusterId);
  if (!state) return keyFingerprint === null || own === keyFingerprint;
  // Other tools or an operation may be adding the server again.
  if (!state.seenBy || state.drift || parts.operations.changeOf(clusterId))
    throw new Error("The cluster that the server left is changing, or does not answer");
  return own === (keyFingerprint ?? (await keyOf(parts, state.nodes[state.seenBy]?.serverId ?? "")));
}

/** For a node of a cluster. Throws while something is left to do. */
export async function renewKeys(
  run: OperationRun,
  parts: CatchUpParts,
  { clusterId, definition }: { clusterId: string; definition: Definition },
  node: Participant,
): Promise<void> {
  await forgetDeparture(parts.database, node.serverId);
  await settleAll([registerAtWitness(run, parts, definition, node), replaceTakenKey(parts, clusterId, node)]);
}

/** A node whose key was revoked gets a new one. */
async function registerAtWitness(
  run: OperationRun,
  { executorParts }: CatchUpParts,
  definition: Definition,
  node: Participant,
): Promise<void> {
  if (!definition.witness) return;
  const { certificate } = await run.task(node, "witness.read-certificate", {});
  if (!certificate) return;
  const witness = executorParts.participant(definition.witness.serverId);
  const input = { clusterName: engineNameOf(definition), serverId: node.serverId, certificate };
  const { isRevoked } = await run.task(witness, "witness.register-certificate", input);
  if (isRevoked) await connectToWitness(run, definition, node, executorParts);
}

async function replaceTakenKey(
  parts: CatchUpParts,
  clusterId: string,
  { serverId }: Participant,
): Promise<void> {
  const taken = (await departuresOf(parts, { clusterId })).flatMap(
    ({ keyFingerprint }) => keyFingerprint ?? [],
  );
  if (taken.length === 0 || !taken.includes((await keyOf(parts, serverId)) ?? "")) return;
  const nodes = Object.values(parts.clusters.state(clusterId)?.nodes ?? {});
  if (nodes.every(({ state, agent }) => isVoting(state) && agent === "connected"))
    await parts.operations.request({ id: randomUUID(), type: "cluster.replace-key", clusterId }, REQUESTER);
  throw new Error("A server that left still has the cluster's key");
}
