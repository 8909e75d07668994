import { mkdir } from "node:fs/promises";
import os from "node:os";
import { readDrbdSignature, removeDrbdSignature } from "@/agent/disks/drbd-signature";
import { requireEmpty } from "@/agent/disks/empty-disk";
import { eraseSignatures, fingerprintOf, makeFileSystem } from "@/agent/disks/file-system";
import { isPersistent } from "@/agent/disks/persistent-name";
import {
  forgetUnfinished,
  leaveUnerased,
  readUnfinished,
  recordUnfinished,
  wasUsed,
} from "@/agent/disks/unfinished-disks";
import { type Executor, waitUntil } from "@/agent/tasks/task-context";
import { demote } from "@/features/storage/replicated-disks/agent/demote";
import {
  checkDisk,
  requireDrbd,
  requireFreeName,
  requireNotConfigured,
} from "@/features/storage/replicated-disks/agent/disk-check";
import { drbdadm } from "@/features/storage/replicated-disks/agent/drbdadm";
import { checkEncryption } from "@/features/storage/replicated-disks/agent/encryption";
import {
  forgetDisk,
  hasMetadata,
  stopOwnDisk,
} from "@/features/storage/replicated-disks/agent/end-replication";
import {
  makeRoomForMetadata,
  requireTakeover,
} from "@/features/storage/replicated-disks/agent/existing-data";
import { writeHandler, writeOwnFile } from "@/features/storage/replicated-disks/agent/own-file";
import { readMemory } from "@/features/storage/replicated-disks/agent/read-memory";
import { switchRefill } from "@/features/storage/replicated-disks/agent/space/disk-files";
import { hasSnapshots, removeSpace } from "@/features/storage/replicated-disks/agent/space/remove-space";
import { stopDrbd } from "@/features/storage/replicated-disks/agent/stop-drbd";
import { isConnected, volumesOf } from "@/features/storage/replicated-disks/agent/volumes";
import { drbdFile } from "@/features/storage/replicated-disks/compiler/drbd-file";
import {
  newDiskSettings,
  withKey,
  withSecret,
  withSettings,
} from "@/features/storage/replicated-disks/compiler/edit-drbd-file";
import { problemError } from "@/protocol/phrase";

const SLOW = { timeoutMs: 60_000 };

const makeCopy: Executor<"drbd.make-copy"> = async ({
  drbd,
  minor,
  port,
  copies,
  hasData,
  secret = null,
  key = null,
}) => {
  const device = copies.find(({ hostname }) => hostname === os.hostname())?.device;
  if (!device) throw problemError({ code: "disk.no-copy", params: { disk: drbd, node: os.hostname() } });
  await (hasData ? requireTakeover : requireEmpty)(device);
  await requireFreeName(drbd);
  await requireNotConfigured(device);
  const record = { name: drbd, device, kind: hasData ? "source" : "copy" } as const;
  await recordUnfinished(record);
  await writeHandler();
  const version = await requireDrbd();
  await writeOwnFile(
    drbd,
    withSecret(
      withSettings(
        withKey(drbdFile(drbd, minor, port, copies, version), key),
        newDiskSettings(version),
        await readMemory(),
      ),
      secret,
    ),
  );
  await switchRefill(device, "enable");
  await drbdadm(["create-md", "--force", drbd], SLOW);
  await recordUnfinished({ ...record, uuid: (await readDrbdSignature(device))?.uuid });
  await drbdadm(["up", drbd], SLOW);
  return {};
};

const format: Executor<"drbd.format"> = async ({ drbd, seconds, fileSystem, hasData }, context) => {
  await waitUntil(
    context,
    seconds,
    async () => (await volumesOf(drbd)).every(isConnected),
    () => problemError({ code: "disk.no-link", params: { drbd, seconds } }),
  );
  if (hasData) {
    await drbdadm(["primary", "--force", drbd], SLOW);
    await demote(drbd);
    return {};
  }
  // Both disks are empty, so nothing has to be copied first.
  await drbdadm(["new-current-uuid", "--clear-bitmap", `${drbd}/0`], SLOW);
  await drbdadm(["primary", drbd], SLOW);
  try {
    const [volume] = await volumesOf(drbd);
    await makeFileSystem(fileSystem, `/dev/drbd${volume?.minor}`, drbd, context.remainingMs());
  } finally {
    await demote(drbd);
  }
  return {};
};

const handOver: Executor<"drbd.hand-over"> = async ({ drbd, mountPoint }) => {
  await stopDrbd(drbd);
  const record = await readUnfinished(drbd);
  if (record?.kind === "copy")
    await recordUnfinished({ ...record, fingerprint: await fingerprintOf(record.device) });
  await mkdir(mountPoint, { recursive: true });
  return {};
};

/** After a restart, the copy of another disk may have the device's name. */
async function isCopyOf(drbd: string, device: string): Promise<boolean> {
  if (!(await hasMetadata(device))) return false;
  const uuid = (await readUnfinished(drbd))?.uuid;
  return uuid === undefined || uuid === (await readDrbdSignature(device))?.uuid;
}

const stopCopy: Executor<"drbd.stop-copy"> = ({ drbd }) => stopOwnDisk(drbd).then(() => ({}));

const releaseCopy: Executor<"drbd.release-copy"> = async ({ drbd, data, device: given }) => {
  const own = await stopOwnDisk(drbd);
  const device = own ?? given;
  const isOwn = device !== undefined && data !== "old" && (await isCopyOf(drbd, device));
  if (isOwn && data === undefined) await removeDrbdSignature(device);
  const isErased = own !== null && data === "erase" && isOwn;
  if (isErased) await eraseSignatures(own);
  if (own !== null) await forgetDisk(drbd);
  await forgetUnfinished(drbd);
  if (data === "erase" && !isErased)
    throw problemError({ code: "disk.not-erased", params: { device: device ?? drbd } });
  if (isErased && (await hasSnapshots(own)))
    throw problemError({ code: "space.snapshots-kept", params: { device: own } });
  if (isErased) await removeSpace(own);
  return {};
};

const removeCopy: Executor<"drbd.remove-copy"> = async ({ drbd, device, isLate }) => {
  const record = await readUnfinished(drbd);
  if ((await stopOwnDisk(drbd)) !== null) {
    if (await hasMetadata(device)) {
      const isIdentified = record?.uuid !== undefined || (await isPersistent(device));
      if (!isIdentified || !(await isCopyOf(drbd, device)) || (await wasUsed(device, record, isLate))) {
        await forgetDisk(drbd);
        await leaveUnerased(drbd, device);
      }
      await eraseSignatures(device);
    }
    await forgetDisk(drbd);
  }
  if (record?.device === device && !(await hasMetadata(device))) await removeSpace(device);
  await forgetUnfinished(drbd);
  return {};
};

/** Executors of the tasks that make a replicated disk. */
export const newDiskExecutors = {
  "drbd.check-disk": checkDisk,
  "drbd.check-encryption": checkEncryption,
  "drbd.shrink": makeRoomForMetadata,
  "drbd.make-copy": makeCopy,
  "drbd.format": format,
  "drbd.hand-over": handOver,
  "drbd.remove-copy": removeCopy,
  "drbd.stop-copy": stopCopy,
  "drbd.release-copy": releaseCopy,
} as const;
