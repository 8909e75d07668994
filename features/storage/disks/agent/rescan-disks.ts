import { readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { readDisks } from "@/agent/host/disks";
import { runCommand } from "@/agent/run-command";
import type { Executor } from "@/agent/tasks/task-context";

type Disks = ReadonlyMap<string, number>;

/** The server as the task uses it. Tests pass a folder of theirs and what is read there. */
export interface DiskSearch {
  /** Where sysfs is mounted. */
  sysfs: string;
  /** Name and size of every disk, without its parts. */
  readDisks(): Promise<Disks>;
  /** Waits until udev has named the disks that the kernel found. */
  settle(timeoutMs: number): Promise<unknown>;
}

export const rescanDisksOf =
  ({ sysfs, readDisks, settle }: DiskSearch): Executor<"disks.rescan"> =>
  async (_, context) => {
    const before = await readDisks();
    const [scsi, nvme, sizes] = await Promise.all([
      filesIn(sysfs, "class/scsi_host", "scan"),
      filesIn(sysfs, "class/nvme", "rescan_controller"),
      filesIn(sysfs, "class/scsi_disk", "device/rescan"),
    ]);
    // "- - -": every channel, target and unit.
    await Promise.all(scsi.map((file) => writeFile(file, "- - -")));
    await Promise.all([...nvme, ...sizes].map((file) => writeFile(file, "1")));
    if (scsi.length + nvme.length > 0) await settle(context.remainingMs());
    const after = [...(await readDisks())];
    return {
      controllers: scsi.length + nvme.length,
      added: after.filter(([name]) => !before.has(name)).map(([name]) => name),
      resized: after
        .filter(([name, size]) => before.has(name) && before.get(name) !== size)
        .map(([name]) => name),
    };
  };

/** `file` of each device in a folder of sysfs; none if the kernel has no such devices. */
async function filesIn(sysfs: string, folder: string, file: string): Promise<string[]> {
  const devices = await readdir(join(sysfs, folder)).catch(() => []);
  return devices.map((device) => join(sysfs, folder, device, file));
}

export const rescanDisks = rescanDisksOf({
  sysfs: "/sys",
  readDisks: async () =>
    new Map((await readDisks()).filter(({ type }) => type === "disk").map(({ name, size }) => [name, size])),
  settle: (timeoutMs) => runCommand("udevadm", ["settle", "--timeout=10"], { accept: "any", timeoutMs }),
});
