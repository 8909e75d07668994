import { rm } from "node:fs/promises";
import { readDrbdSignature } from "@/agent/disks/drbd-signature";
import { forgetComparison } from "@/features/storage/replicated-disks/agent/comparisons";
import { drbdadm } from "@/features/storage/replicated-disks/agent/drbdadm";
import { stopEncrypting } from "@/features/storage/replicated-disks/agent/encryption";
import { noteNetwork } from "@/features/storage/replicated-disks/agent/noted-network";
import { fileOf, ownDisks, readOwnFile, setupIn } from "@/features/storage/replicated-disks/agent/own-file";
import { isDrbdLoaded } from "@/features/storage/replicated-disks/agent/read-drbd";
import { switchRefill } from "@/features/storage/replicated-disks/agent/space/disk-files";
import { stopDrbd } from "@/features/storage/replicated-disks/agent/stop-drbd";
import { volumesIfUp } from "@/features/storage/replicated-disks/agent/volumes";
import { FENCE_PEER_FILE } from "@/features/storage/replicated-disks/compiler/fence-peer";
import { problemError } from "@/protocol/phrase";
import { toProblem } from "@/protocol/problem";

const SLOW = { timeoutMs: 60_000 };

export const isUp = async (drbd: string): Promise<boolean> =>
  (await isDrbdLoaded()) && (await volumesIfUp(drbd)).length > 0;

/** Stops DRBD. Returns the device below it; null: the console did not make the disk. @throws ProblemError `disk.in-use` */
export async function stopOwnDisk(drbd: string): Promise<string | null> {
  const file = await readOwnFile(drbd);
  if (file === null) return null;
  await stopDrbd(drbd).catch((thrown) => {
    if (toProblem(thrown).code !== "command.failed") throw thrown;
  });
  if (await isUp(drbd)) throw problemError({ code: "disk.in-use", params: { drbd } });
  await moveMetadataToEnd(drbd);
  return (await setupIn(file)).device;
}

/** On a device that was enlarged without DRBD, the signature is not where programs look for it. */
export async function moveMetadataToEnd(drbd: string): Promise<void> {
  // The device or drbdadm may be gone.
  await drbdadm(["check-resize", drbd], SLOW).catch(() => {});
}

export const hasMetadata = async (device: string): Promise<boolean> =>
  (await readDrbdSignature(device).catch(() => null)) !== null;

/** Removes the files of a disk that the console made. Its device is not changed. */
export async function forgetDisk(drbd: string): Promise<void> {
  const file = (await readOwnFile(drbd)) ?? "";
  await switchRefill((await setupIn(file)).device, "disable");
  await stopEncrypting(drbd, file);
  await rm(fileOf(drbd), { force: true });
  await forgetComparison(drbd);
  await noteNetwork(drbd, null);
  if (await isHandlerUnused()) await rm(FENCE_PEER_FILE, { force: true });
}

/** Disks that other tools set up may use the handler too. */
async function isHandlerUnused(): Promise<boolean> {
  if ((await ownDisks()).length > 0) return false;
  const dumped = await drbdadm(["dump", "all"], { accept: "any" }).catch(() => null);
  if (!dumped) return true;
  return dumped.exitCode === 0
    ? !dumped.stdout.includes(FENCE_PEER_FILE)
    : dumped.stderr.includes("no resources defined");
}
