import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { mkdir, mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { isMounted, mountOn, whileHeld } from "@/agent/disks/mounts";
import { runCommand } from "@/agent/run-command";
import type { ClusterDisk } from "@/compiler/editing/cluster-disks";
import { requireStore } from "@/features/storage/snapshots/agent/open-store";

const run = (program: string, ...args: string[]) =>
  execFileSync(program, args, { encoding: "utf8", stdio: "pipe" }).trim();
const NAME = "manual-20260105T120000Z";

describe.runIf(existsSync("/usr/bin/btrfs") && process.getuid?.() === 0)("btrfs", () => {
  let folder: string;
  let disk: ClusterDisk;
  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), "understudy-btrfs-"));
    run("truncate", "--size=128M", join(folder, "image"));
    const device = run("losetup", "--find", "--show", join(folder, "image"));
    const mountPoint = join(folder, "files");
    disk = {
      resource: "Test-Files",
      group: "Test",
      device,
      mountPoint,
      fileSystem: "btrfs",
      mountOptions: ["subvol=live"],
      services: [],
      meta: {},
    };
    await runCommand("mkfs.btrfs", [device]);
    await mkdir(mountPoint);
    run("mount", device, mountPoint);
    run("btrfs", "subvolume", "create", join(mountPoint, "live"));
    run("umount", mountPoint);
    run("mount", "--options=subvol=live", device, mountPoint);
  });
  afterEach(async () => {
    if (await isMounted(disk)) run("umount", "--recursive", disk.mountPoint);
    run("losetup", "--detach", disk.device);
    await rm(folder, { recursive: true });
  });

  it("is not written to once the cluster has unmounted it", async () => {
    const store = await requireStore(disk);
    await store.take(NAME, 0);
    run("umount", disk.mountPoint);
    const before = run("cksum", disk.device);
    await expect(store.take("later", 0)).rejects.toThrow(/not mounted/);
    await expect(store.remove(NAME)).rejects.toThrow(/not mounted/);
    expect([run("cksum", disk.device), await readdir(disk.mountPoint)]).toEqual([before, []]);
  });

  it("is not mounted if the cluster unmounts it after the last check", async () => {
    await whileHeld(disk, async (root) => {
      expect(() => run("umount", disk.mountPoint)).toThrow(/busy/);
      process.kill(Number(root.split("/")[2]));
      await expect.poll(() => run("umount", disk.mountPoint)).toBe("");
      await expect(mountOn(root, disk.device, [])).rejects.toHaveProperty(
        "problem.detail.command.stderr",
        expect.stringContaining("mount point"),
      );
    });
  });

  it("keeps deleting snapshots after all its files were given to a service", async () => {
    await (await requireStore(disk)).take(NAME, 0);
    run("chown", "--recursive", "nobody", disk.mountPoint);
    await (await requireStore(disk)).remove(NAME);
    expect((await requireStore(disk)).facts.snapshots).toEqual([]);
    expect(await readdir(disk.mountPoint)).toEqual([".snapshots"]);
  });
});
