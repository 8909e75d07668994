import { groupsOf } from "@/compiler/editing/cluster-objects";
import type { Pair } from "@/features/service-protection/server/plan-pair";
import type { Planning } from "@/features/service-protection/server/planning";
import { problemError } from "@/protocol/phrase";
import type { ExecutorParts } from "@/server/operations/engine/operation-kind";
import type { OperationRun } from "@/server/operations/engine/operation-run";
import type { Rollback } from "@/server/operations/engine/rollback";

/** The checks of the New Cluster wizard. @throws ProblemError if one fails */
export const analysePair = (
  run: OperationRun,
  { perform }: ExecutorParts,
  { cluster }: Pair,
): Promise<void> =>
  run.once("analysed", async () => {
    const serverIds = cluster.nodes.map(({ serverId }) => serverId);
    await perform("analysis", { type: "configuration.analyse", clusterName: cluster.name, serverIds });
    if (run.steps.some(({ state }) => state === "failed"))
      throw problemError({ code: "protection.analysis-failed" });
  });

/** Makes the cluster with its fencing, and returns its id. */
export async function makePair(
  run: OperationRun,
  { perform, clusterMade }: ExecutorParts,
  { clusters }: Planning,
  { cluster: plan, witnessServerId }: Pair,
  rollback: Rollback,
): Promise<string> {
  const { name, nodes } = plan;
  const findMade = () =>
    clusters
      .all()
      .find(
        ({ definition }) => definition.name === name && definition.nodes[0]?.serverId === nodes[0]?.serverId,
      );
  rollback.add(async () => {
    const made = findMade();
    if (!made) return;
    // A node that is left out would keep its watchdog armed, in a cluster that the console has forgotten.
    if (groupsOf(made.definition).length > 0 || !nodes.every((node) => run.isConnected(node)))
      throw problemError({ code: "protection.pair-stays", params: { cluster: name } });
    await perform(
      "undo cluster",
      made.creationOperationId
        ? { type: "cluster.undo-create", clusterId: made.id }
        : { type: "cluster.destroy", clusterId: made.id, confirmName: name },
    );
  });
  run.section = "section.new-pair";
  const clusterId = await run.once("cluster", async () => {
    const begun = findMade();
    if (!begun)
      await perform("create", { type: "cluster.create", plan, secrets: {}, confirmNoFencing: name });
    else if (begun.creationOperationId)
      await perform("create again", { type: "cluster.resume-create", clusterId: begun.id });
    const made = findMade();
    if (!made) throw new Error("a cluster that was created is stored");
    return made.id;
  });
  clusterMade(clusterId);
  run.section = "section.fencing";
  await run.complete(() =>
    perform("fencing", { type: "watchdog-fencing.enable", clusterId, witnessServerId }),
  );
  return clusterId;
}
