import { requireClusterDisk } from "@/agent/disks/cluster-disks";
import { DISK_RETURNS_S } from "@/agent/disks/mounts";
import { runCommand } from "@/agent/run-command";
import { type Executor, waitUntil } from "@/agent/tasks/task-context";
import { copyChangedBlocks } from "@/features/storage/snapshots/agent/copy-changed-blocks";
import { openLvmStore } from "@/features/storage/snapshots/agent/lvm-store";
import { SLOW } from "@/features/storage/snapshots/agent/store";
import { problemError } from "@/protocol/phrase";

/** These resource agents retry for some seconds while a device is open. Then they fail, and the node is fenced. */
const RELEASING = "/resource\\.d/[^/]+/(drbd|LVM-activate|LVM) (demote|stop)$";

const isReleasingDisk = async () =>
  (await runCommand("pgrep", ["--uid=0", "--full", RELEASING], { ...SLOW, accept: [0, 1] })).exitCode === 0;

/** Closes the devices whenever Pacemaker takes a disk from this node, and continues if it was another disk. */
export const restoreBlocks: Executor<"snapshot.restore-blocks"> = async ({ resource, snapshot }, context) => {
  const disk = await requireClusterDisk(resource);
  const usableStore = async () => {
    const store = await openLvmStore(disk);
    return store !== null && (await store.isWritable()) && store;
  };
  const gone = () => problemError({ code: "snapshot.disk-left", params: { disk: resource } });
  for (let seconds = DISK_RETURNS_S, isDone = false; !isDone; seconds = 0) {
    await waitUntil(context, Number.POSITIVE_INFINITY, async () => !(await isReleasingDisk()), gone);
    const store = await waitUntil(context, seconds, usableStore, gone);
    isDone = await copyChangedBlocks(await store.blockCopyOf(snapshot), async (progress) => {
      context.signal.throwIfAborted();
      context.progress(progress);
      return !(await isReleasingDisk());
    });
  }
  return {};
};
