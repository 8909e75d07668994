import { mkdir, mkdtemp, rmdir, statfs } from "node:fs/promises";
import { basename, join } from "node:path";
import { isMounted, mountOn, mountPointsOf, whileHeld, whileMounted } from "@/agent/disks/mounts";
import { makePrivateFolder } from "@/agent/disks/private-folder";
import { runCommand } from "@/agent/run-command";
import { whileLocked } from "@/agent/while-locked";
import type { ClusterDisk } from "@/compiler/editing/cluster-disks";
import { purposeOf, READ_ONLY, SLOW, type Store } from "@/features/storage/snapshots/agent/store";
import { SNAPSHOT_FOLDER, type StoreFacts, stampOf, timeOf } from "@/features/storage/snapshots/protocol";
import { LIVE_SUBVOLUME } from "@/protocol/file-system";

/** Exchanges two names in one step, so that a crash leaves one of the subvolumes live. Debian 12's mv cannot do it. */
const EXCHANGE =
  "import ctypes, os, sys; sys.exit(ctypes.CDLL(None).renameat2(-100, os.fsencode(sys.argv[1]), -100, os.fsencode(sys.argv[2]), 2))";

const subvolume = (...args: string[]) => runCommand("btrfs", ["subvolume", ...args], SLOW);

const TOP = ".top";
const TOP_LEVEL = ["--types", "btrfs", "--options", "subvolid=5"];

/** Mounts the top subvolume below the disk's mount point, so that the disk cannot leave this node while it is there. */
const belowMountPoint = <T>(disk: ClusterDisk, work: (top: string) => Promise<T>): Promise<T> =>
  whileLocked(`${disk.resource}@top`, async () => {
    const name = await whileHeld(disk, async (root) => {
      // Snapshots must go on after `chown -R` has given the usual folder to a service.
      const usual = join(root, SNAPSHOT_FOLDER);
      return basename(await makePrivateFolder(usual).catch(() => mkdtemp(`${usual}-`)));
    });
    const inFolder = async (folder: string) => {
      const top = join(folder, TOP);
      await mkdir(top, { recursive: true });
      await mountOn(top, disk.device, TOP_LEVEL);
      return work(top).finally(() => unmountTop(disk, top));
    };
    try {
      return await whileHeld(disk, inFolder, name);
    } finally {
      if (name !== SNAPSHOT_FOLDER)
        for (const folder of [join(name, TOP), name])
          await rmdir(join(disk.mountPoint, folder)).catch(() => undefined);
    }
  });

async function unmountTop({ device }: ClusterDisk, top: string): Promise<void> {
  await runCommand("umount", ["--no-canonicalize", top], { ...SLOW, accept: "any" });
  // That path is gone once Pacemaker has begun to stop the disk, and the stop waits for this mount.
  for (const left of await mountPointsOf(device))
    if (basename(left) === TOP) await runCommand("umount", [left], SLOW);
}

/** Snapshots are subvolumes beside the live one. `isStopped`: the cluster keeps the disk offline for a rollback. */
export async function openBtrfsStore(disk: ClusterDisk, isStopped: boolean): Promise<Store | null> {
  const { device, mountPoint, mountOptions } = disk;
  if (!mountOptions.includes(`subvol=${LIVE_SUBVOLUME}`) || !(isStopped || (await isMounted(disk))))
    return null;
  const inTop = <T>(work: (top: string) => Promise<T>) =>
    isStopped ? whileMounted(device, TOP_LEVEL, work) : belowMountPoint(disk, work);
  return {
    facts: await (isStopped ? inTop((top) => readFacts(device, top)) : readFacts(device, mountPoint)),
    async take(name) {
      await inTop((top) => subvolume("snapshot", "-r", join(top, LIVE_SUBVOLUME), join(top, name)));
      return name;
    },
    async remove(name) {
      await inTop((top) => subvolume("delete", "--commit-after", join(top, name)));
    },
    mount: (name, folder) =>
      mountOn(folder, device, ["--types", "btrfs", "--options", `${READ_ONLY},subvol=${name}`]),
    isWritable: async () => true,
    rollBack: (name) =>
      inTop(async (top) => {
        const other = join(top, `before-rollback-${stampOf(Date.now())}`);
        await subvolume("snapshot", join(top, name), other);
        await runCommand("python3", ["-c", EXCHANGE, other, join(top, LIVE_SUBVOLUME)], SLOW);
        return { isUnfinished: false };
      }),
  };
}

async function readFacts(device: string, folder: string): Promise<StoreFacts> {
  const { stdout } = await subvolume("list", folder);
  const { blocks, bavail, bsize } = await statfs(folder);
  const mounts = await mountPointsOf(device);
  const snapshots = [...stdout.matchAll(/top level 5 path ([a-z-]+\d{8}T\d{6}Z)$/gm)].map(
    ([, name = ""]) => ({
      name,
      at: timeOf(name),
      purpose: purposeOf(name),
      room: null,
      state: "usable" as const,
      mountPoint: mounts.find((each) => basename(each) === name) ?? null,
    }),
  );
  const usedPercent = Math.floor(100 - (100 * bavail) / blocks);
  return {
    kind: "btrfs",
    freeBytes: Math.floor(blocks * bsize * (1 - usedPercent / 100)),
    usedPercent,
    snapshots: snapshots.sort((a, b) => a.at - b.at),
  };
}
