import { runCommand } from "@/agent/run-command";
import type { Executor } from "@/agent/tasks/task-context";
import { drbdadm } from "@/features/storage/replicated-disks/agent/drbdadm";
import { volumesOf } from "@/features/storage/replicated-disks/agent/volumes";
import { problemError } from "@/protocol/phrase";

const SLOW = { timeoutMs: 60_000 };

/** The disk below the first volume. */
export const backingDeviceOf = async (drbd: string): Promise<string> =>
  (await drbdadm(["sh-ll-dev", drbd])).stdout.split("\n")[0] ?? "";

/** null: the copy is not a single LVM volume, or its volume group is full. */
export async function roomForSnapshot(drbd: string): Promise<{ volume: string; isThin: boolean } | null> {
  if ((await volumesOf(drbd)).length > 1) return null;
  const device = await backingDeviceOf(drbd);
  const path = (
    await runCommand("lsblk", ["--nodeps", "--noheadings", "--output", "PATH", device])
  ).stdout.trim();
  const listed = await runCommand(
    "lvs",
    ["--noheadings", "--options", "lv_full_name,segtype,vg_free_count", path],
    SLOW,
  ).catch(() => null);
  const [volume, type, free] = listed?.stdout.trim().split(/\s+/) ?? [];
  return volume && (type === "thin" || Number(free) > 0) ? { volume, isThin: type === "thin" } : null;
}

export const snapshotCopy: Executor<"drbd.snapshot-copy"> = async ({ drbd }) => {
  const room = await roomForSnapshot(drbd);
  if (!room) throw problemError({ code: "disk.no-snapshot", params: { drbd } });
  // LVM takes no more than a snapshot of this volume can ever need.
  const size = room.isThin ? [] : ["--extents", "100%FREE"];
  await runCommand(
    "lvcreate",
    ["--snapshot", "--name", `split-brain-${Date.now()}`, ...size, room.volume],
    SLOW,
  );
  return {};
};
