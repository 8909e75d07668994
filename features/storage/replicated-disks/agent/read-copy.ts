import { readSuperblock, signaturesOn } from "@/agent/disks/file-system";
import { mountPointsOf, whileMounted } from "@/agent/disks/mounts";
import { newestFilesIn } from "@/agent/disks/newest-files";
import { runCommand } from "@/agent/run-command";
import type { Executor } from "@/agent/tasks/task-context";
import { backingDeviceOf, roomForSnapshot } from "@/features/storage/replicated-disks/agent/snapshot-copy";
import { isConnected, volumesOf } from "@/features/storage/replicated-disks/agent/volumes";
import type { NewestFiles } from "@/protocol/newest-files";

/** Without these options, even a read-only mount replays the journal. btrfs would confuse the copy with DRBD's device. */
const untouched: Partial<Record<string, string>> = { ext4: "noload", xfs: "norecovery,nouuid" };
const unreadable: NewestFiles = { lastChanged: null, isPartial: false };

/** Reads the first volume of this server's copy, and changes nothing on it. */
export const readCopy: Executor<"drbd.read-copy"> = async ({ drbd }) => {
  const [volume] = await volumesOf(drbd);
  const backing = await backingDeviceOf(drbd);
  // DRBD writes past the page cache of the device below it.
  await runCommand("blockdev", ["--flushbufs", backing]);
  const [folder] = await mountPointsOf(`/dev/drbd${volume?.minor}`);
  const isChanging = volume && isConnected(volume);
  return {
    ...(folder ? await newestFilesIn(folder) : isChanging ? unreadable : await newestFilesOn(backing)),
    mountedAt: (await readSuperblock(backing).catch(() => null))?.mountedAt ?? null,
    canSnapshot: (await roomForSnapshot(drbd)) !== null,
  };
};

/** Through a loop device, because DRBD holds the disk itself. */
async function newestFilesOn(device: string): Promise<NewestFiles> {
  const type = (await signaturesOn(device)).find((each) => untouched[each]);
  if (!type) return unreadable;
  return whileMounted(
    device,
    ["--types", type, "--options", `ro,loop,${untouched[type]}`],
    newestFilesIn,
  ).catch(() => unreadable);
}
