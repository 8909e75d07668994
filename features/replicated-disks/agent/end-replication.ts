import { rm } from "node:fs/promises";
import { signaturesOn } from "@/agent/disks/file-system";
import { runCommand } from "@/agent/run-command";
import { forgetComparison } from "@/features/replicated-disks/agent/comparisons";
import { noteNetwork } from "@/features/replicated-disks/agent/noted-network";
import { fileOf, ownDisks, readOwnFile, setupIn } from "@/features/replicated-disks/agent/own-file";
import { isDrbdLoaded } from "@/features/replicated-disks/agent/read-drbd";
import { volumesIfUp } from "@/features/replicated-disks/agent/volumes";
import { FENCE_PEER_FILE } from "@/features/replicated-disks/compiler/fence-peer";
import { problemError } from "@/protocol/phrase";

const SLOW = { timeoutMs: 60_000 };

export const isUp = async (drbd: string): Promise<boolean> =>
  (await isDrbdLoaded()) && (await volumesIfUp(drbd)).length > 0;

/** Stops DRBD. Returns the device below it; null: the console did not make the disk. @throws ProblemError `disk.in-use` */
export async function stopOwnDisk(drbd: string): Promise<string | null> {
  const file = await readOwnFile(drbd);
  if (file === null) return null;
  await runCommand("drbdadm", ["down", drbd], { ...SLOW, accept: "any" });
  if (await isUp(drbd)) throw problemError({ code: "disk.in-use", params: { drbd } });
  return (await setupIn(file)).device;
}

export const hasMetadata = async (device: string): Promise<boolean> =>
  (await signaturesOn(device).catch((): string[] => [])).includes("drbd");

/** With DRBD's signature, `mount` and the console do not take the device for an ordinary disk. wipefs refuses one in use. */
export async function removeSignature(device: string): Promise<void> {
  if (await hasMetadata(device)) await runCommand("wipefs", ["--all", "--types", "drbd", device], SLOW);
}

/** Removes the files of a disk that the console made. Its device is not changed. */
export async function forgetDisk(drbd: string): Promise<void> {
  await rm(fileOf(drbd), { force: true });
  await forgetComparison(drbd);
  await noteNetwork(drbd, null);
  if (await isHandlerUnused()) await rm(FENCE_PEER_FILE, { force: true });
}

/** Disks that other tools set up may use the handler too. */
async function isHandlerUnused(): Promise<boolean> {
  if ((await ownDisks()).length > 0) return false;
  const dumped = await runCommand("drbdadm", ["dump", "all"], { accept: "any" }).catch(() => null);
  if (!dumped) return true;
  return dumped.exitCode === 0
    ? !dumped.stdout.includes(FENCE_PEER_FILE)
    : dumped.stderr.includes("no resources defined");
}
