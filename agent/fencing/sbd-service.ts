import { mkdir, readFile } from "node:fs/promises";
import { dirname } from "node:path";
import { optionsFileIn, optionsFileOf } from "@/agent/distribution/system-paths";
import { readArmedWatchdog } from "@/agent/fencing/armed-watchdog";
import {
  disksInSettings,
  hasSbdSettings,
  type SbdSettings,
  withSbdSettings,
} from "@/agent/fencing/sbd-settings";
import { switchAtBoot } from "@/agent/host/boot-units";
import { blockOf, propertyIn, showUnits } from "@/agent/host/units";
import { writeAtomically } from "@/agent/write-atomically";
import { ifMissing } from "@/common/if-missing";
import type { SbdState } from "@/protocol/watchdog";

export const sbdUnit = "sbd.service";

/** Debian enables it at installation. Corosync then requires it, but it does not start before it is configured. */
export const sbdService = { installedWith: "sbd", unit: sbdUnit } as const;

/**
 * SBD as it is set up here; null: it is not installed. It starts and stops only together with Corosync: systemd refuses
 * to start or stop it alone.
 */
export async function readSbd(shown = showUnits([sbdUnit])): Promise<SbdState | null> {
  const block = blockOf(await shown, sbdUnit);
  const file = optionsFileIn(block);
  const sbd = parseSbd(block, file ? await readSettings(file).catch(() => "") : "");
  return sbd?.active ? { ...sbd, ...(await readArmedWatchdog()) } : sbd;
}

/** Whether SBD runs without a disk, and so resets this server when it loses quorum. */
export async function resetsWithoutQuorum(): Promise<boolean> {
  const sbd = await readSbd();
  return sbd?.active === true && sbd.disks.length === 0;
}

export function parseSbd(shown: string, settings: string): SbdState | null {
  const is = (key: string) => propertyIn(shown, key);
  if (is("LoadState") === "not-found") return null;
  return {
    active: ["active", "activating", "deactivating", "reloading"].includes(is("ActiveState")),
    enabled: is("UnitFileState").startsWith("enabled"),
    disks: disksInSettings(settings),
    ours: hasSbdSettings(settings),
  };
}

/** Takes effect at the next start of Corosync, which then requires SBD. */
export async function enableSbd(wanted: SbdSettings): Promise<void> {
  const settingsFile = await optionsFileOf(sbdUnit);
  await mkdir(dirname(settingsFile), { recursive: true });
  await writeAtomically(settingsFile, withSbdSettings(await readSettings(settingsFile), wanted), 0o644);
  await switchAtBoot("enable", [sbdUnit]);
}

/** Takes effect at the next start of Corosync. Leaves SBD alone if its settings are not ours. */
export async function disableSbd(): Promise<void> {
  const settingsFile = optionsFileIn(await showUnits([sbdUnit]));
  if (!settingsFile) return;
  const settings = await readSettings(settingsFile);
  if (!hasSbdSettings(settings)) return;
  // Disabled first: Corosync would not start with an SBD that has no disk.
  await switchAtBoot("disable", [sbdUnit]);
  await writeAtomically(settingsFile, withSbdSettings(settings, null), 0o644);
}

const readSettings = (file: string): Promise<string> => readFile(file, "utf8").catch(ifMissing(""));
