import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { TaskContext } from "@/agent/tasks/task-context";
import { temporaryFolder } from "@/agent/testing/files";
import { type DiskSearch, rescanDisksOf } from "@/features/storage/disks/agent/rescan-disks";

const context = { remainingMs: () => 5000 } as TaskContext;
const GiB = 1024 ** 3;

const diskSearch = (sysfs: string, ...readings: Record<string, number>[]): DiskSearch => ({
  sysfs,
  readDisks: async () => new Map(Object.entries(readings.shift() ?? {})),
  settle: async () => {},
});

test("searches behind every controller, and names new disks and new sizes", async () => {
  const scans = ["class/scsi_host/host0/scan", "class/scsi_host/host1/scan"];
  const nvme = "class/nvme/nvme0/rescan_controller";
  const size = "class/scsi_disk/0:0:0:0/device/rescan";
  const sysfs = temporaryFolder(Object.fromEntries([...scans, nvme, size].map((file) => [file, ""])));
  const written = (file: string) => readFile(join(sysfs, file), "utf8");
  const before = { sda: 8 * GiB, sdb: 10 * GiB };
  const after = { sda: 8 * GiB, sdb: 20 * GiB, sdc: 5 * GiB };
  expect(await rescanDisksOf(diskSearch(sysfs, before, after))({}, context)).toEqual({
    controllers: 3,
    added: ["sdc"],
    resized: ["sdb"],
  });
  expect(await Promise.all(scans.map(written))).toEqual(["- - -", "- - -"]);
  expect(await Promise.all([nvme, size].map(written))).toEqual(["1", "1"]);
});

test("finds nothing to search on a server without such controllers", async () => {
  const search = diskSearch(temporaryFolder(), { vda: GiB }, { vda: GiB });
  const withoutUdev = { ...search, settle: () => Promise.reject(new Error("udevadm is not installed")) };
  expect(await rescanDisksOf(withoutUdev)({}, context)).toEqual({
    controllers: 0,
    added: [],
    resized: [],
  });
});
