import { namesWitness } from "@/compiler/corosync-conf/names-witness";
import { type ClusterParts, connectedNodes } from "@/server/operations/engine/commander";
import type { StoredDefinition } from "@/server/operations/engine/definition-book";
import type { OperationRun } from "@/server/operations/engine/operation-run";
import { readConf } from "@/server/operations/steps/read-conf";

/**
 * Whether the definition's witness has left a node's corosync.conf and does not vote, as after a change that failed
 * halfway. The nodes may have no keys for it any more.
 */
export async function isWitnessDetached(
  run: OperationRun,
  parts: Pick<ClusterParts, "stateOf">,
  { clusterId, definition }: StoredDefinition,
): Promise<boolean> {
  if (!definition.witness || parts.stateOf(clusterId)?.witness?.state === "up") return false;
  const confs = await Promise.all(connectedNodes(run, definition).map((node) => readConf(run, node)));
  return confs.some((conf) => conf !== null && !namesWitness(conf));
}
