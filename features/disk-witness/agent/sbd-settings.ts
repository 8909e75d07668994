import type { DiskWitness } from "@/features/disk-witness/protocol";
import { pathOfDisk } from "@/protocol/disk-names";
import type { Watchdog } from "@/protocol/watchdog";

const BEGIN = "# Understudy: a disk is the cluster's witness. What stands from here on counts last.";
const END = "# Understudy: end";
const block = new RegExp(`\\n?^${BEGIN}\\n[\\s\\S]*?^${END}\\n`, "m");

/**
 * SBD's options file with our settings at its end, where they override those above. `wanted` null: exactly the original file.
 *
 * DELAY_START: a node that was reset waits for msgwait before it joins again. Otherwise it could be back before the others
 * count it as fenced. STARTMODE always: a fenced node joins again without an administrator.
 */
export function withSbdSettings(text: string, wanted: (DiskWitness & { watchdog: Watchdog }) | null): string {
  const without = text.replace(block, "");
  if (!wanted) return without;
  const lines = [
    BEGIN,
    `SBD_DEVICE="${pathOfDisk(wanted.disk)}"`,
    `SBD_WATCHDOG_DEV="${wanted.watchdog.device}"`,
    `SBD_WATCHDOG_TIMEOUT="${wanted.watchdogSeconds}"`,
    'SBD_PACEMAKER="yes"',
    'SBD_STARTMODE="always"',
    'SBD_DELAY_START="yes"',
    END,
  ];
  return `${without}\n${lines.join("\n")}\n`;
}

export const hasSbdSettings = (text: string): boolean => block.test(text);

/** The disks in the settings. If SBD_DEVICE is set several times, the last line counts, as for systemd. */
export function disksInSettings(text: string): string[] {
  const last = [...text.matchAll(/^\s*SBD_DEVICE=(.*)$/gm)].at(-1)?.[1] ?? "";
  return last
    .trim()
    .replace(/^(["'])(.*)\1$/, "$2")
    .split(";")
    .map((disk) => disk.trim())
    .filter((disk) => disk !== "");
}
