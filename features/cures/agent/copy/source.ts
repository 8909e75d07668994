import { existsSync } from "node:fs";
import { realpath, statfs } from "node:fs/promises";
import { dirname, join, relative } from "node:path";
import { isMounted, whileMounted } from "@/agent/disks/mounts";
import { readKernelFile } from "@/agent/read-kernel-file";
import { runCommand } from "@/agent/run-command";
import type { ClusterDisk } from "@/compiler/editing/cluster-disks";
import { hasData, STAGE } from "@/features/cures/agent/copy/destination";
import { cureRecord } from "@/features/cures/agent/records";
import type { DataCopy } from "@/features/cures/protocol";
import { problemError } from "@/protocol/phrase";
import { isInDirectory } from "@/protocol/unmounted-data";

/** Those of Protect This Service. */
export interface CopyTools {
  mirror(
    from: string,
    to: string,
    pass: { baseline: null; isLast: true; signal: AbortSignal; progress(bytes: number): void },
  ): Promise<{ began: number }>;
  hasChanged(folder: string, since: number): Promise<boolean>;
  waitUnused(folders: readonly string[], units: readonly string[], seconds: number): Promise<void>;
}

const MIB = 2 ** 20;

/** A bind mount leaves out the mounts below it, and so shows what the cluster disk hides. */
export async function withSource<T>(
  { from }: DataCopy,
  disk: ClusterDisk,
  work: (folder: string) => Promise<T>,
): Promise<T> {
  if (!isInDirectory(from, disk.mountPoint) || !(await isMounted(disk))) return work(`${from}/`);
  const top = await realpath(disk.mountPoint);
  const real = join(top, relative(disk.mountPoint, from));
  const mounts = (await readKernelFile("/proc/self/mounts"))
    .split("\n")
    .flatMap((line) => line.split(" ")[1]?.replaceAll("\\040", " ") ?? [])
    .filter(
      (folder) => isInDirectory(folder, top) && (isInDirectory(real, folder) || isInDirectory(folder, real)),
    );
  // It would also leave out a local volume, and show older files beneath that.
  if (mounts.length > 1) throw problemError({ code: "cures.hidden-volume", params: { from } });
  const parent = dirname(top);
  return whileMounted(parent, ["--bind", "--read-only", "--make-private"], (view) =>
    work(`${join(view, relative(parent, real))}/`),
  );
}

const recordOf = ({ disk, from, to }: DataCopy) => cureRecord<{ began: number }>("copy-data", disk, from, to);

export const recordCopy = (copy: DataCopy, began: number) => recordOf(copy).write({ began });

/** Whether this node's data has changed since it was copied. */
export async function isOutdated(copy: DataCopy, disk: ClusterDisk, tools: CopyTools): Promise<boolean> {
  const record = await recordOf(copy).read();
  return (
    record !== null &&
    withSource(
      copy,
      disk,
      async (source) => (await hasData(source)) && tools.hasChanged(source, record.began),
    )
  );
}

/** Its size. Throws if it cannot be copied. */
export async function measureSource(
  source: string,
  copy: DataCopy,
  { mountPoint }: ClusterDisk,
  signal: AbortSignal,
): Promise<number> {
  if (!(await hasData(source))) throw problemError({ code: "cures.no-data", params: { from: copy.from } });
  await requireNoLinkedData(source, copy, signal);
  const total = await bytesOf(source, signal);
  const { bavail, bsize } = await statfs(mountPoint);
  const stage = join(mountPoint, STAGE);
  const free = bavail * bsize + (existsSync(stage) ? await bytesOf(stage, signal) : 0);
  const params = { neededMib: Math.ceil(total / MIB), freeMib: Math.floor(free / MIB), place: mountPoint };
  if (total > free) throw problemError({ code: "protection.no-space", params });
  return total;
}

async function bytesOf(folder: string, signal: AbortSignal): Promise<number> {
  const { stdout } = await runCommand("du", ["--summarize", "--block-size=1", "--", folder], {
    timeoutMs: 0,
    // A file vanished meanwhile.
    accept: [0, 1],
    signal,
  });
  return Number.parseInt(stdout, 10);
}

/** A linked log folder or tablespace would stay on this node, and the new service would write to the original. */
async function requireNoLinkedData(
  source: string,
  { from, to }: DataCopy,
  signal: AbortSignal,
): Promise<void> {
  const { stdout } = await runCommand(
    "find",
    [source, "-type", "l", "-xtype", "d", "-printf", "%P\\0%l\\0"],
    { timeoutMs: 0, signal },
  );
  for (const [, name = "", target = ""] of stdout.matchAll(/([^\0]+)\0([^\0]+)\0/g)) {
    const place = target.startsWith("/") ? target : join(to, dirname(name), target);
    if (![to, "/usr", "/etc"].some((folder) => isInDirectory(place, folder)))
      throw problemError({ code: "cures.linked-data", params: { link: join(from, name), target } });
  }
}
