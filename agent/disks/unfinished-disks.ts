import { mkdir, readdir, readFile, realpath, rm } from "node:fs/promises";
import { join } from "node:path";
import { readClusterDisks } from "@/agent/disks/cluster-disks";
import { fingerprintOf, readSuperblock, signaturesOn } from "@/agent/disks/file-system";
import { dropCache } from "@/agent/disks/raw-device";
import { writeAtomically } from "@/agent/write-atomically";
import { problemError } from "@/protocol/phrase";
import { type UnfinishedDisk, unfinishedDiskSchema } from "@/protocol/unfinished-disk";

const FOLDER = "/var/lib/understudy/unfinished-disks";

/** Call it before the first change of a device, so that the set-up can be undone after any crash. */
export async function recordUnfinished(disk: UnfinishedDisk): Promise<void> {
  await mkdir(FOLDER, { recursive: true, mode: 0o700 });
  await writeAtomically(join(FOLDER, `${disk.name}.json`), JSON.stringify(disk), 0o600);
}

export const forgetUnfinished = (name: string): Promise<void> =>
  rm(join(FOLDER, `${name}.json`), { force: true });

/** Forgets the disks that the cluster has by now: they may hold data, and must never be offered for undoing. */
export async function readUnfinishedDisks(): Promise<UnfinishedDisk[]> {
  const unfinished: UnfinishedDisk[] = [];
  for (const file of await readdir(FOLDER).catch(() => [])) {
    if (!file.endsWith(".json")) continue;
    const disk = unfinishedDiskSchema.parse(JSON.parse(await readFile(join(FOLDER, file), "utf8")));
    if (await isInCluster(disk)) await forgetUnfinished(disk.name);
    else unfinished.push(disk);
  }
  return unfinished;
}

export const readUnfinished = async (name: string): Promise<UnfinishedDisk | undefined> =>
  (await readUnfinishedDisks()).find((disk) => disk.name === name);

async function isInCluster(disk: UnfinishedDisk): Promise<boolean> {
  const resolve = (path: string) => realpath(path).catch(() => path);
  const own = await resolve(disk.device);
  for (const { group, device } of await readClusterDisks())
    if (group === disk.name || device.startsWith(`/dev/${disk.name}/`) || (await resolve(device)) === own)
      return true;
  return false;
}

/** Whether the file system that a set-up made on a device has been used. `isLate`: its operation has ended. */
export async function wasUsed(
  device: string,
  record: UnfinishedDisk | undefined,
  isLate = false,
): Promise<boolean> {
  if (record?.fingerprint) return (await fingerprintOf(device)) !== record.fingerprint;
  if (record && !isLate) return false;
  await dropCache(device);
  const [type] = (await signaturesOn(device)).filter((each) => each !== "drbd");
  // Only ext4 tells whether it was ever mounted.
  if (type !== "ext4") return type !== undefined;
  // dumpe2fs fails on a half-copied file system.
  return readSuperblock(device).then(
    ({ mountedAt }) => mountedAt !== null,
    () => true,
  );
}

/** Ends a set-up whose device may hold data by now. @throws ProblemError `disk.not-undone` */
export async function leaveUnerased(name: string, device: string): Promise<never> {
  await forgetUnfinished(name);
  throw problemError({ code: "disk.not-undone", params: { device } });
}
