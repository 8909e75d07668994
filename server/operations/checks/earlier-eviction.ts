import { compile } from "@/compiler/compile";
import { confChanges } from "@/compiler/corosync-conf/conf-changes";
import { namesWitness } from "@/compiler/corosync-conf/names-witness";
import { withoutWitness } from "@/compiler/editing/edit-witness";
import type { Definition } from "@/protocol/definition";
import { connectedNodes } from "@/server/operations/engine/commander";
import type { OperationRun } from "@/server/operations/engine/operation-run";
import { readConf } from "@/server/operations/steps/read-conf";

/** What a failed attempt to evict a node has left. */
export interface EarlierEviction {
  /** An eviction writes the corosync.conf of these definitions on its way, so they are no drift. */
  stages: Definition[];
  /** The witness has left the file of another node, so the keys may be gone. */
  isDetached: boolean;
  /** Another node already has the list of nodes without it. */
  isDismissed: boolean;
}

export const NO_EARLIER_EVICTION: EarlierEviction = { stages: [], isDetached: false, isDismissed: false };

/** For a node that no longer runs. Without it, neither Restore Configuration nor Take Over can settle these differences. */
export async function readEarlierEviction(
  run: OperationRun,
  before: Definition,
  after: Definition,
): Promise<EarlierEviction> {
  const dismissed = withoutWitness(after);
  const { corosyncConf } = compile(dismissed, "masked");
  const found = await Promise.all(connectedNodes(run, after).map((node) => readConf(run, node)));
  const confs = found.flatMap((conf) => conf ?? []);
  return {
    stages: [withoutWitness(before), dismissed],
    isDetached: before.witness !== null && !confs.every(namesWitness),
    isDismissed: confs.some((conf) => confChanges("", corosyncConf, conf).length === 0),
  };
}
