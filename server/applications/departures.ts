import { randomUUID } from "node:crypto";
import { engineNameOf } from "@/compiler/corosync-conf/engine-name";
import { stepSchema } from "@/protocol/step";
import { prepareApplications } from "@/server/applications/lifecycle-steps";
import type { FeatureParts } from "@/server/feature-parts";
import type { ClusterParts } from "@/server/operations/engine/commander";
import { OperationRun } from "@/server/operations/engine/operation-run";

export type CatchUpParts = Pick<FeatureParts, "hub" | "clusters" | "operations" | "database" | "log"> & {
  executorParts: ClusterParts;
};

/**
 * A server that was off when it was evicted comes back with the cluster's configuration and keys. They are removed as the
 * eviction would have done. Its data stays.
 */
export async function cleanUpIfEvicted(parts: CatchUpParts, serverId: string): Promise<void> {
  const { hub, clusters, operations, log, executorParts } = parts;
  const found = clusters.report(serverId).host?.existingCluster;
  if (!found?.corosyncConf) return;
  const clusterName = found.name ?? "";
  for (const { id } of clusters.all().filter(({ definition }) => engineNameOf(definition) === clusterName)) {
    // An eviction that is still running has not recorded yet that it found the server off.
    if (operations.changeOf(id)) throw new Error("A cluster that may have evicted the server is changing");
    if (!(await missedEviction(parts, id, serverId))) continue;
    // Other tools or an operation may be adding the server again.
    const state = clusters.state(id);
    if (!state?.seenBy || state.drift || operations.changeOf(id) || clusters.ofServer(serverId))
      throw new Error("The cluster that evicted the server is changing, or does not answer");
    // Names repeat, so only the key proves that it is this cluster's configuration (L8).
    const keyOf = async (server: string) =>
      (await hub.runTask(server, "cluster.read-configuration", {})).authkeyFingerprint;
    const own = await keyOf(serverId);
    if (!own || own !== (await keyOf(state.nodes[state.seenBy]?.serverId ?? ""))) continue;
    const run = new OperationRun(randomUUID(), "console", hub, () => {});
    const node = executorParts.participant(serverId);
    const finish = await prepareApplications(run, executorParts, "cleanEvictedServer", { node });
    await run.task(node, "cluster.remove", { clusterName, seconds: 60 }, 90);
    await finish();
    for (const { state: outcome, finding, problem } of run.steps)
      if (outcome !== "succeeded")
        log.warn({ server: serverId, finding, problem }, "something stays on an evicted server");
    log.info({ server: serverId, cluster: id }, "removed the configuration from an evicted server");
  }
}

/** Whether the last eviction of the server found it off. */
async function missedEviction(
  { clusters, database }: CatchUpParts,
  clusterId: string,
  serverId: string,
): Promise<boolean> {
  database.require();
  const { prisma } = database;
  const evictions = await prisma.operation.findMany({
    where: { clusterId, type: "node.evict" },
    select: { subject: true, startedAt: true, steps: true },
    orderBy: { requestedAt: "desc" },
  });
  for (const { subject, startedAt, steps } of evictions) {
    const before = await prisma.definitionRevision.findFirst({
      where: { clusterId, at: { lte: startedAt ?? new Date(0) } },
      orderBy: { revision: "desc" },
      select: { revision: true },
    });
    const { nodes } = before ? await clusters.revision(clusterId, before.revision) : { nodes: [] };
    if (!nodes.some((node) => node.name === subject && node.serverId === serverId)) continue;
    return stepSchema
      .array()
      .parse(steps)
      .some(({ finding }) => finding?.code === "application.cleaned-later");
  }
  return false;
}
