import { existsSync } from "node:fs";
import { z } from "zod";
import { requireNoDrbdSignature, requireUnused } from "@/agent/disks/empty-disk";
import { signaturesOn } from "@/agent/disks/file-system";
import { dropCache, openExclusively, sizeOf } from "@/agent/disks/raw-device";
import { filesOf, requireClean, shrinkFileSystem } from "@/agent/disks/shrink-file-system";
import { readBootId } from "@/agent/host/system";
import { runCommand } from "@/agent/run-command";
import { type Executor, waitUntil } from "@/agent/tasks/task-context";
import { usableBytes } from "@/features/storage/replicated-disks/model/usable-bytes";
import type { HostDisk } from "@/protocol/host-report";
import { problemError } from "@/protocol/phrase";

const APPEARS_WITHIN_S = 300;
const UNDO_FOLDER = "/var/lib/understudy/shrinking";

/** @throws ProblemError unless the disk has an ext4 file system that no server uses, and that this one does not mount at boot */
export async function requireTakeover(device: string): Promise<HostDisk & { uuid: string }> {
  const { path, disk } = await requireUnused(device);
  await (await openExclusively(device)).close();
  await dropCache(path);
  await requireNoDrbdSignature(device);
  if ((await signaturesOn(path)).join() !== "ext4")
    throw problemError({ code: "disk.cannot-take-over", params: { device } });
  const atBoot = await runCommand("findmnt", ["--fstab", "--source", path], { accept: [0, 1] });
  if (atBoot.exitCode === 0) throw problemError({ code: "disk.in-fstab", params: { device } });
  const { uuid } = await requireClean(device).catch(async (thrown) => {
    // The usual advice, e2fsck, would repair a half-shrunk file system in place.
    const { undoFile } = filesOf({ folder: UNDO_FOLDER, uuid: (await signaturesOn(path, "UUID")).join() });
    throw existsSync(undoFile)
      ? problemError({ code: "disk.shrink-interrupted", params: { device, undoFile } })
      : thrown;
  });
  if (!z.guid().safeParse(uuid).success)
    throw problemError({ code: "disk.cannot-take-over", params: { device } });
  return { ...disk, uuid };
}

/** DRBD keeps its metadata at the end of the disk, so the file system must end before it. */
export const makeRoomForMetadata: Executor<"drbd.shrink"> = async ({ device, uuid }, context) => {
  // After a restart of the node, an array's disk or a volume may appear late.
  await waitUntil(
    context,
    APPEARS_WITHIN_S,
    async () => existsSync(device),
    () => problemError({ code: "disk.missing", params: { device } }),
  );
  await requireUnused(device);
  const bytes = usableBytes(await sizeOf(device));
  return {
    damage: await shrinkFileSystem(
      { device, uuid, bytes, folder: UNDO_FOLDER, bootId: await readBootId() },
      context,
    ),
  };
};
