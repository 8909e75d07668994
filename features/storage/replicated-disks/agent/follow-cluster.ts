import { readFile } from "node:fs/promises";
import os from "node:os";
import { readUnfinishedDisks } from "@/agent/disks/unfinished-disks";
import type { ClusterFollower, FollowedCluster } from "@/agent/tasks/cluster-follower";
import {
  forgetDisk,
  isUp,
  moveMetadataToEnd,
} from "@/features/storage/replicated-disks/agent/end-replication";
import { setCopies } from "@/features/storage/replicated-disks/agent/membership-tasks";
import { noteNetwork, readNetwork } from "@/features/storage/replicated-disks/agent/noted-network";
import {
  ownDisks,
  requireOwnFile,
  writeHandler,
  writeOwnFile,
} from "@/features/storage/replicated-disks/agent/own-file";
import { withCurrentHandlers } from "@/features/storage/replicated-disks/compiler/drbd-file";
import { layoutIn } from "@/features/storage/replicated-disks/compiler/edit-drbd-file";
import { FENCE_PEER_FILE, fencePeerScript } from "@/features/storage/replicated-disks/compiler/fence-peer";
import { followAddresses } from "@/features/storage/replicated-disks/compiler/follow-addresses";
import { drbdClonesIn } from "@/features/storage/replicated-disks/model/drbd-clones";

/** This server cannot tell whether its copy is the newest, so the device keeps DRBD's signature and counts as old. */
async function forgetAllBut(kept: readonly string[]): Promise<void> {
  for (const drbd of await ownDisks())
    if (!kept.includes(drbd) && !(await isUp(drbd))) {
      await moveMetadataToEnd(drbd);
      await forgetDisk(drbd);
    }
}

/** Completes a change of addresses that was interrupted. */
async function adaptAddresses(drbd: string, cluster: FollowedCluster): Promise<void> {
  const copies = layoutIn(await requireOwnFile(drbd))?.copies ?? [];
  const wanted = followAddresses(copies, os.hostname(), cluster, await readNetwork(drbd));
  await noteNetwork(drbd, wanted?.network ?? null);
  if (wanted?.copies.some((copy) => !copies.includes(copy))) await setCopies({ drbd, copies: wanted.copies });
}

export const replicatedDiskFollower: ClusterFollower = {
  async follow(cluster) {
    if ((await ownDisks()).length === 0) return;
    // Earlier releases wrote another handler.
    if ((await readFile(FENCE_PEER_FILE, "utf8").catch(() => "")) !== fencePeerScript) await writeHandler();
    await forgetAllBut([
      ...drbdClonesIn(cluster.configuration).map(({ drbd }) => drbd),
      ...(await readUnfinishedDisks()).map(({ name }) => name),
    ]);
    for (const drbd of await ownDisks()) {
      const file = await requireOwnFile(drbd);
      if (withCurrentHandlers(file) !== file) await writeOwnFile(drbd, withCurrentHandlers(file));
      await adaptAddresses(drbd, cluster);
    }
  },
  leave: () => forgetAllBut([]),
};
