import { readFile } from "node:fs/promises";
import { readUnfinishedDisks } from "@/agent/disks/unfinished-disks";
import type { ClusterFollower } from "@/agent/tasks/cluster-follower";
import { forgetDisk, isUp } from "@/features/replicated-disks/agent/end-replication";
import { ownDisks, writeHandler } from "@/features/replicated-disks/agent/own-file";
import { FENCE_PEER_FILE, fencePeerScript } from "@/features/replicated-disks/compiler/fence-peer";
import { drbdClonesIn } from "@/features/replicated-disks/model/drbd-clones";

/** This server cannot tell whether its copy is the newest, so the device keeps DRBD's signature and counts as old. */
async function forgetAllBut(kept: readonly string[]): Promise<void> {
  for (const drbd of await ownDisks())
    if (!kept.includes(drbd) && !(await isUp(drbd))) await forgetDisk(drbd);
}

export const replicatedDiskFollower: ClusterFollower = {
  async follow({ configuration }) {
    if ((await ownDisks()).length === 0) return;
    // Earlier releases wrote another handler.
    if ((await readFile(FENCE_PEER_FILE, "utf8").catch(() => "")) !== fencePeerScript) await writeHandler();
    await forgetAllBut([
      ...drbdClonesIn(configuration).map(({ drbd }) => drbd),
      ...(await readUnfinishedDisks()).map(({ name }) => name),
    ]);
  },
  leave: () => forgetAllBut([]),
};
