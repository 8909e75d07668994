import { existsSync } from "node:fs";
import { basename, dirname } from "node:path";
import { requireUnused } from "@/agent/disks/empty-disk";
import { openExclusively } from "@/agent/disks/raw-device";
import { runCommand } from "@/agent/run-command";
import { removeDiskFile } from "@/features/storage/replicated-disks/agent/space/disk-files";
import { spaceKindOf } from "@/features/storage/replicated-disks/model/space-names";

const SLOW = { timeoutMs: 60_000 };

/** Deletes a volume or file that the console made, with its data and snapshots. Any other device stays. Refused while it is in use. */
export async function removeSpace(device: string): Promise<void> {
  const kind = spaceKindOf(device);
  if (kind === null) return;
  if (existsSync(device)) await (await openExclusively((await requireUnused(device)).path)).close();
  if (kind === "file") await removeDiskFile(device);
  else if (await isListedAs(device, "lv_name")) await runCommand("lvremove", ["--yes", device], SLOW);
}

export const hasSnapshots = async (device: string): Promise<boolean> =>
  spaceKindOf(device) === "volume" && isListedAs(device, "origin");

async function isListedAs(device: string, column: "lv_name" | "origin"): Promise<boolean> {
  const { stdout } = await runCommand(
    "lvs",
    ["--noheadings", "--options", column, basename(dirname(device))],
    SLOW,
  );
  return stdout.split(/\s+/).includes(basename(device));
}
