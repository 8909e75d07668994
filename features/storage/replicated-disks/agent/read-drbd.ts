import { access, readFile } from "node:fs/promises";
import { log } from "@/agent/log";
import { runCommand } from "@/agent/run-command";
import {
  parseDrbdStatus,
  parseGeneration,
  parseWrittenAlone,
  type ReportedVolume,
} from "@/features/storage/replicated-disks/agent/drbd-status";
import { peerVolumeArguments } from "@/features/storage/replicated-disks/agent/drbdsetup-arguments";
import { readDetails } from "@/features/storage/replicated-disks/agent/volume-details";
import type { DrbdVolume } from "@/features/storage/replicated-disks/protocol";

/** Debian enables it at installation. It would start the disks that Pacemaker starts. */
export const drbdService = { installedWith: "drbd-utils", unit: "drbd.service" } as const;

/** Exists while the kernel has DRBD's module. */
const MODULE = "/sys/module/drbd";

export const isDrbdLoaded = (): Promise<boolean> =>
  access(MODULE).then(
    () => true,
    () => false,
  );

/** The replicated disks that are up on this server; null: DRBD does not run here; undefined: it does not answer. */
export async function readDrbd(): Promise<DrbdVolume[] | null | undefined> {
  if (!(await isDrbdLoaded())) return null;
  try {
    const { stdout } = await runCommand("drbdsetup", ["status", "--verbose", "--statistics"]);
    return await Promise.all(
      parseDrbdStatus(stdout).map(async (volume) => ({
        ...(await withGeneration(volume)),
        ...(await readDetails(volume)),
      })),
    );
  } catch (error) {
    // The rest of the server's report must not be missing because of it.
    log.debug({ err: error }, "DRBD's state could not be read");
    return undefined;
  }
}

async function withGeneration(reported: ReportedVolume): Promise<DrbdVolume> {
  const { minor, progress: _, ...volume } = reported;
  const { peers } = volume;
  const isConnected = peers.length > 0 && peers.every(({ connection }) => connection === "Connected");
  const named = peerVolumeArguments(reported);
  if (isConnected || !named) return { ...volume, generation: null };
  // It fails without a disk.
  const { stdout } = await runCommand("drbdsetup", ["get-gi", ...named], { accept: "any" });
  const writtenAloneKib = volume.isVersion9
    ? (peers.find(({ isClient }) => !isClient)?.behindKib ?? null)
    : parseWrittenAlone(await readFile("/proc/drbd", "utf8").catch(() => ""), minor);
  return {
    ...volume,
    generation: parseGeneration(stdout),
    ...(writtenAloneKib === null ? {} : { writtenAloneKib }),
  };
}
