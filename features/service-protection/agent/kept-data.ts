import { existsSync } from "node:fs";
import { chmod, chown, lstat, mkdir, readdir, realpath, rename, rmdir, stat } from "node:fs/promises";
import { hostname } from "node:os";
import { dirname, join } from "node:path";
import { readKernelFile } from "@/agent/read-kernel-file";
import { removeTrees } from "@/agent/remove-trees";
import { ifMissing } from "@/common/if-missing";
import { flush } from "@/features/service-protection/agent/mirror";
import { recordOf, type ServiceRecord, updateRecord } from "@/features/service-protection/agent/records";
import type { ProtectedService } from "@/features/service-protection/protocol";
import { problemError } from "@/protocol/phrase";

/** `original`: from before the hand-over. `incoming`: the copy for a hand-back. `covered`: what lay below the mount. */
type Purpose = "original" | "incoming" | "covered";

export const readMountPoints = async (): Promise<string[]> =>
  (await readKernelFile("/proc/self/mounts"))
    .split("\n")
    .flatMap((line) => line.split(" ")[1]?.replaceAll("\\040", " ") ?? []);

/** The mount point or subvolume of a folder. A rename cannot leave it. */
export async function topOf(folder: string, mountPoints: readonly string[]): Promise<string> {
  if (folder === "/" || mountPoints.includes(folder)) return folder;
  const isSameDevice = (await stat(folder)).dev === (await stat(dirname(folder))).dev;
  return isSameDevice ? topOf(dirname(folder), mountPoints) : folder;
}

/** Makes a folder that only root can enter on the file system of each data folder. */
export async function prepareKeeping(service: ProtectedService): Promise<ServiceRecord> {
  const mountPoints = await readMountPoints();
  const { keptIn } = await recordOf(service);
  for (const folder of service.folders) {
    const top = await topOf(dirname(folder), mountPoints);
    const base = join(top === (await topOf("/var/lib", mountPoints)) ? "/var/lib" : top, "understudy-kept");
    await mkdir(base, { recursive: true, mode: 0o700 });
    const { uid, mode } = await lstat(base);
    if (uid !== 0 || mode & 0o077)
      throw problemError({ code: "disk.folder-taken", params: { folder: base } });
    keptIn[folder] ??= join(base, service.id);
  }
  await updateRecord(service, { keptIn });
  return recordOf(service);
}

export function keptPath({ keptIn }: ServiceRecord, purpose: Purpose, folder: string): string {
  const base = keptIn[folder];
  if (!base) throw new Error(`no place was prepared for ${folder}`);
  return join(base, purpose, folder);
}

/** The folders that a person can release. */
export const keptFolders = (record: ServiceRecord): string[] =>
  Object.keys(record.keptIn)
    .flatMap((folder) => [keptPath(record, "original", folder), keptPath(record, "covered", folder)])
    .filter((path) => existsSync(path));

async function move(from: string, to: string): Promise<void> {
  await mkdir(dirname(to), { recursive: true });
  for (const folder of [from, dirname(to)])
    if ((await realpath(folder)) !== folder)
      throw problemError({ code: "protection.not-a-folder", params: { folder, node: hostname() } });
  await rename(from, to);
}

/** Makes a folder with the owner and mode of another. */
export async function makeLike(model: string, folder: string): Promise<void> {
  const { uid, gid, mode } = await stat(model);
  await mkdir(folder, { recursive: true });
  await chown(folder, uid, gid);
  await chmod(folder, mode);
}

/** Leaves empty folders, so that no backup or script mistakes old data for current. Can be repeated. */
export async function setOriginalsAside(record: ServiceRecord): Promise<void> {
  for (const folder of record.service.folders) {
    const original = keptPath(record, "original", folder);
    if (existsSync(original)) continue;
    const empty = `${original}.empty`;
    await makeLike(folder, empty);
    await move(folder, original);
    await move(empty, folder);
  }
}

/** Can be repeated. */
export async function putIncomingInPlace(record: ServiceRecord): Promise<void> {
  for (const folder of record.service.folders) {
    const incoming = keptPath(record, "incoming", folder);
    if (!existsSync(incoming)) continue;
    if ((await readdir(folder).catch(ifMissing([]))).length > 0)
      await move(folder, keptPath(record, "covered", folder));
    await move(incoming, folder);
    await flush(folder);
  }
}

export async function removeKept({ keptIn }: ServiceRecord, purposes: readonly Purpose[]): Promise<void> {
  for (const base of new Set(Object.values(keptIn))) {
    await removeTrees(...purposes.map((purpose) => join(base, purpose)));
    // Either may still keep other data.
    for (const folder of [base, dirname(base)]) await rmdir(folder).catch(() => {});
  }
}
