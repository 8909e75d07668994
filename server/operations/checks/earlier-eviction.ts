import { compile } from "@/compiler/compile";
import { confChanges } from "@/compiler/corosync-conf/conf-changes";
import { withoutWitness } from "@/compiler/editing/edit-witness";
import type { Definition } from "@/protocol/definition";
import { connectedNodes } from "@/server/operations/engine/commander";
import type { OperationRun } from "@/server/operations/engine/operation-run";
import { readConf } from "@/server/operations/steps/read-conf";

/** What a failed attempt to evict a node has left. */
export interface EarlierEviction {
  /** An eviction writes the corosync.conf of these definitions on its way, so they are no drift. */
  stages: Definition[];
  /** The node's server has no corosync.conf any more. */
  isCleaned: boolean;
  /** Another node already has the list of nodes without it. */
  isDismissed: boolean;
}

export const NO_EARLIER_EVICTION: EarlierEviction = { stages: [], isCleaned: false, isDismissed: false };

/** For a node that no longer runs. Without it, neither Restore Configuration nor Take Over can settle these differences. */
export async function readEarlierEviction(
  run: OperationRun,
  before: Definition,
  after: Definition,
  evicted: string,
): Promise<EarlierEviction> {
  const dismissed = withoutWitness(after);
  const { corosyncConf } = compile(dismissed, "masked");
  const found = await Promise.all(
    connectedNodes(run, before).map(async (node) => ({ name: node.name, conf: await readConf(run, node) })),
  );
  return {
    stages: [withoutWitness(before), dismissed],
    isCleaned: found.some(({ name, conf }) => name === evicted && conf === null),
    isDismissed: found.some(({ conf }) => conf !== null && confChanges("", corosyncConf, conf).length === 0),
  };
}
