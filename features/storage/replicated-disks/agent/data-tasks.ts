import { type Executor, waitUntil } from "@/agent/tasks/task-context";
import { barExecutors } from "@/features/storage/replicated-disks/agent/bar-tasks";
import { demote } from "@/features/storage/replicated-disks/agent/demote";
import { drbdadm } from "@/features/storage/replicated-disks/agent/drbdadm";
import { readCopy } from "@/features/storage/replicated-disks/agent/read-copy";
import { snapshotCopy } from "@/features/storage/replicated-disks/agent/snapshot-copy";
import { isApart, isConnected, volumesOf } from "@/features/storage/replicated-disks/agent/volumes";
import { problemError } from "@/protocol/phrase";

const keepData: Executor<"drbd.keep-data"> = async ({ drbd }) => {
  const volumes = await volumesOf(drbd);
  const isInUse = volumes.some(({ role }) => role === "Primary");
  if (!isInUse && volumes.some(({ disk }) => disk !== "UpToDate")) {
    // Only a copy in use can be declared valid. Pacemaker then uses it where the cluster's rules want it.
    await drbdadm(["primary", "--force", drbd], { timeoutMs: 120_000 });
    await demote(drbd);
  }
  if (volumes.some(isApart)) await drbdadm(["connect", drbd]);
  return {};
};

const discardData: Executor<"drbd.discard-data"> = async ({ drbd, seconds }, context) => {
  const volumes = await volumesOf(drbd);
  if (volumes.some(({ role }) => role === "Primary"))
    throw problemError({ code: "disk.in-use", params: { drbd } });
  if (!volumes.every(isApart)) await drbdadm(["disconnect", drbd], { accept: "any" });
  await drbdadm(["connect", "--discard-my-data", drbd]);
  await waitUntil(
    context,
    seconds,
    async () => (await volumesOf(drbd)).every(isConnected) && {},
    () => problemError({ code: "disk.not-connected", params: { drbd, seconds } }),
  );
  return {};
};

/** Executors of the tasks that choose between copies. */
export const replicatedDiskExecutors = {
  ...barExecutors,
  "drbd.keep-data": keepData,
  "drbd.discard-data": discardData,
  "drbd.read-copy": readCopy,
  "drbd.snapshot-copy": snapshotCopy,
} as const;
