import os from "node:os";
import { z } from "zod";
import { readDisks } from "@/agent/host/disks";
import { runCommand } from "@/agent/run-command";
import type { Executor } from "@/agent/tasks/task-context";
import { ifMissing } from "@/common/if-missing";
import { growableOn } from "@/features/storage/replicated-disks/agent/grow-file-system";
import { requireOwnFile, setupIn } from "@/features/storage/replicated-disks/agent/own-file";
import { fileBelow, growDiskFile } from "@/features/storage/replicated-disks/agent/space/disk-files";
import { freeForFiles } from "@/features/storage/replicated-disks/agent/space/file-places";
import { requireIdle } from "@/features/storage/replicated-disks/agent/volumes";
import { requireRoom } from "@/features/storage/replicated-disks/model/growth";
import type { Room } from "@/features/storage/replicated-disks/protocol-upkeep";
import { volumeOf } from "@/protocol/device-names";
import { problemError } from "@/protocol/phrase";

const SLOW = { timeoutMs: 120_000 };

const rowSchema = z.object({
  lv_name: z.string(),
  lv_layout: z.string(),
  lv_size: z.coerce.number(),
  lv_device_open: z.string(),
  origin: z.string(),
  pool_lv: z.string(),
  vg_free: z.coerce.number(),
});
const reportSchema = z.object({ report: z.tuple([z.object({ lv: z.array(rowSchema) })]) });

interface Backing {
  room: Room;
  /** Both are missing if the console cannot enlarge the device. */
  file?: { device: string; path: string };
  lvm?: { group: string; volume: string; pool: string; freeBytes: number };
}

async function readBacking(drbd: string): Promise<Backing> {
  const { device } = await setupIn(await requireOwnFile(drbd));
  const [disk] = await readDisks(device);
  if (!disk) throw problemError({ code: "disk.missing", params: { device } });
  const fixed = { room: { deviceBytes: disk.size, largestBytes: disk.size, snapshots: [] } };
  const path = await fileBelow(device);
  if (path) {
    const freeBytes = await freeForFiles(path).catch(ifMissing(0));
    return { room: { ...fixed.room, largestBytes: disk.size + freeBytes }, file: { device, path } };
  }
  const named = volumeOf(disk);
  if (!named) return fixed;
  const columns = Object.keys(rowSchema.shape).join();
  const { stdout } = await runCommand(
    "lvs",
    ["--all", "--reportformat=json", "--units=b", "--nosuffix", "--options", columns, named.group],
    SLOW,
  );
  const rows = reportSchema.parse(JSON.parse(stdout)).report[0].lv;
  const own = rows.find(({ lv_name }) => lv_name === named.volume);
  // Striped, mirrored and cached volumes need their free space on particular disks.
  if (!own || (own.lv_layout !== "linear" && !own.lv_layout.startsWith("thin,"))) return fixed;
  const { pool_lv: pool } = own;
  const isLinear =
    (pool ? rows.find(({ lv_name }) => lv_name === `[${pool}_tdata]`) : own)?.lv_layout === "linear";
  // A full pool stops the disk, so its volumes together must not outgrow it.
  const unpromised = rows
    .filter((row) => row.pool_lv === pool && (row === own || !row.origin))
    .reduce((left, row) => left - row.lv_size, rows.find(({ lv_name }) => lv_name === pool)?.lv_size ?? 0);
  const snapshots = rows
    .filter((row) => row.origin === named.volume && !row.pool_lv)
    .map((row) => ({ name: row.lv_name, isOpen: row.lv_device_open === "open" }));
  const freeBytes = isLinear
    ? rows
        .filter((row) => snapshots.some(({ name }) => name === row.lv_name))
        .reduce((sum, row) => sum + row.lv_size, own.vg_free)
    : 0;
  return {
    room: {
      deviceBytes: disk.size,
      largestBytes: disk.size + freeBytes + Math.max(0, unpromised),
      snapshots,
    },
    lvm: { ...named, pool, freeBytes },
  };
}

const readRoom: Executor<"drbd.read-room"> = async ({ drbd, mustBeReady }) => {
  const volume = mustBeReady ? await requireIdle(drbd) : null;
  if (volume?.role === "Primary") await growableOn(`/dev/drbd${volume.minor}`, drbd);
  return (await readBacking(drbd)).room;
};

const extend: Executor<"drbd.extend"> = async ({ drbd, bytes, snapshots }) => {
  await requireIdle(drbd);
  const { room, lvm, file } = await readBacking(drbd);
  if (bytes <= room.deviceBytes) return {};
  requireRoom(os.hostname(), room, bytes, snapshots);
  if (file) await growDiskFile(file.device, file.path, bytes);
  if (!lvm) return {};
  const { group, volume, pool, freeBytes } = lvm;
  for (const { name } of room.snapshots) await runCommand("lvremove", ["--yes", `${group}/${name}`], SLOW);
  // The pool grows along, so that its snapshots keep their room.
  const poolGrowth = pool ? Math.min(bytes - room.deviceBytes, freeBytes) : 0;
  if (poolGrowth > 0) await runCommand("lvextend", ["--size", `+${poolGrowth}b`, `${group}/${pool}`], SLOW);
  await runCommand("lvextend", ["--size", `${bytes}b`, `${group}/${volume}`], SLOW);
  return {};
};

/** Executors of the tasks that enlarge the LVM volume or file below a copy. */
export const extendExecutors = { "drbd.read-room": readRoom, "drbd.extend": extend } as const;
