import { mkdir } from "node:fs/promises";
import os from "node:os";
import { eraseSignatures, makeFileSystem, signaturesOn } from "@/agent/disks/file-system";
import { forgetUnfinished, recordUnfinished } from "@/agent/disks/unfinished-disks";
import { runCommand } from "@/agent/run-command";
import { type Executor, waitUntil } from "@/agent/tasks/task-context";
import { demote } from "@/features/replicated-disks/agent/demote";
import { checkDisk, requireDrbd } from "@/features/replicated-disks/agent/disk-check";
import {
  forgetDisk,
  hasMetadata,
  removeSignature,
  stopOwnDisk,
} from "@/features/replicated-disks/agent/end-replication";
import { makeRoomForMetadata } from "@/features/replicated-disks/agent/existing-data";
import { writeHandler, writeOwnFile } from "@/features/replicated-disks/agent/own-file";
import { isConnected, volumesOf } from "@/features/replicated-disks/agent/volumes";
import { drbdFile } from "@/features/replicated-disks/compiler/drbd-file";
import { defaultSettings, withSettings } from "@/features/replicated-disks/compiler/edit-drbd-file";
import { problemError } from "@/protocol/phrase";

const SLOW = { timeoutMs: 60_000 };

const makeCopy: Executor<"drbd.make-copy"> = async ({ drbd, minor, port, copies, hasData }, context) => {
  const device = copies.find(({ hostname }) => hostname === os.hostname())?.device;
  if (!device) throw problemError({ code: "disk.no-copy", params: { disk: drbd, node: os.hostname() } });
  await recordUnfinished({ name: drbd, device, kind: hasData ? "source" : "copy" });
  if (hasData) await makeRoomForMetadata(device, context.remainingMs());
  await writeHandler();
  await writeOwnFile(
    drbd,
    withSettings(drbdFile(drbd, minor, port, copies, await requireDrbd()), defaultSettings),
  );
  await runCommand("drbdadm", ["create-md", "--force", drbd], SLOW);
  await runCommand("drbdadm", ["up", drbd], SLOW);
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
    await runCommand("drbdadm", ["primary", "--force", drbd], SLOW);
    await demote(drbd);
    return {};
  }
  // Both disks are empty, so nothing has to be copied first.
  await runCommand("drbdadm", ["new-current-uuid", "--clear-bitmap", `${drbd}/0`], SLOW);
  await runCommand("drbdadm", ["primary", drbd], SLOW);
  try {
    const [volume] = await volumesOf(drbd);
    await makeFileSystem(fileSystem, `/dev/drbd${volume?.minor}`, drbd, context.remainingMs());
  } finally {
    await demote(drbd);
  }
  return {};
};

const handOver: Executor<"drbd.hand-over"> = async ({ drbd, mountPoint }) => {
  await runCommand("drbdadm", ["down", drbd], SLOW);
  await mkdir(mountPoint, { recursive: true });
  return {};
};

const releaseCopy: Executor<"drbd.release-copy"> = async ({ drbd, data, device: given }) => {
  const own = await stopOwnDisk(drbd);
  const device = own ?? given;
  if (device && data === undefined) await removeSignature(device);
  const isErased = own !== null && data === "erase" && (await hasMetadata(own));
  if (isErased) await eraseSignatures(own);
  if (own !== null) await forgetDisk(drbd);
  await forgetUnfinished(drbd);
  if (data === "erase" && !isErased)
    throw problemError({ code: "disk.not-erased", params: { device: device ?? drbd } });
  return {};
};

const removeCopy: Executor<"drbd.remove-copy"> = async ({ drbd, device }) => {
  // The disk was empty before it got DRBD's signature. After a reboot, another disk may have its name.
  const isCopy = (await signaturesOn(device)).includes("drbd");
  if ((await stopOwnDisk(drbd)) !== null) {
    if (isCopy) await eraseSignatures(device);
    await forgetDisk(drbd);
  }
  await forgetUnfinished(drbd);
  return {};
};

/** Executors of the tasks that make a replicated disk. */
export const newDiskExecutors = {
  "drbd.check-disk": checkDisk,
  "drbd.make-copy": makeCopy,
  "drbd.format": format,
  "drbd.hand-over": handOver,
  "drbd.remove-copy": removeCopy,
  "drbd.release-copy": releaseCopy,
} as const;
