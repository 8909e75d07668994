import { existsSync } from "node:fs";
import { basename, dirname } from "node:path";
import { requireUnused } from "@/agent/disks/empty-disk";
import { openExclusively } from "@/agent/disks/raw-device";
import { runCommand } from "@/agent/run-command";
import { removeDiskFile } from "@/features/storage/replicated-disks/agent/space/disk-files";
import { spaceKindOf } from "@/features/storage/replicated-disks/model/space-names";
import { problemError } from "@/protocol/phrase";

const SLOW = { timeoutMs: 60_000 };

/** Deletes a volume or file that the console made, with its data. Any other device stays. Refused while it is in use. */
export async function removeSpace(device: string): Promise<void> {
  const kind = spaceKindOf(device);
  if (kind === null) return;
  if (existsSync(device)) await (await openExclusively((await requireUnused(device)).path)).close();
  await (kind === "file" ? removeDiskFile : removeVolume)(device);
}

async function removeVolume(device: string): Promise<void> {
  const [group, volume] = [basename(dirname(device)), basename(device)];
  const { stdout } = await runCommand("lvs", ["--noheadings", "--options", "lv_name,origin", group], SLOW);
  const rows = stdout.split("\n").map((line) => line.trim().split(/\s+/));
  // lvremove would delete them too.
  const [snapshot] = rows.find(([, origin]) => origin === volume) ?? [];
  if (snapshot)
    throw problemError({ code: "space.has-snapshot", params: { device, snapshot: `${group}/${snapshot}` } });
  if (rows.some(([name]) => name === volume))
    await runCommand("lvremove", ["--yes", `${group}/${volume}`], SLOW);
}
