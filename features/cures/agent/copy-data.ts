import { mkdir, readdir, realpath, rename, rm, stat, statfs } from "node:fs/promises";
import { dirname, join, relative } from "node:path";
import { requireClusterDisk } from "@/agent/disks/cluster-disks";
import { awaitMounted, isMounted, whileHeld, whileMounted } from "@/agent/disks/mounts";
import { makePrivateFolder } from "@/agent/disks/private-folder";
import { runCommand } from "@/agent/run-command";
import type { Executor, TaskContext } from "@/agent/tasks/task-context";
import { ifMissing } from "@/common/if-missing";
import type { ClusterDisk } from "@/compiler/editing/cluster-disks";
import type { Plan } from "@/features/cures/agent/plan";
import { readUnit, withDependants } from "@/features/cures/agent/units";
import type { DataCopy } from "@/features/cures/protocol";
import { phrase, problemError } from "@/protocol/phrase";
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

/** At the top of the disk. A service never sees half a copy. */
const STAGE = ".understudy-copy";
const PARTIAL = "partial";
const NOT_DATA = ["lost+found", ".snapshots", STAGE];
const MIB = 2 ** 20;

/** The complete copy in the stage, until all of it is in place. */
const completeName = ({ to }: DataCopy) => encodeURIComponent(to);
const entriesOf = (folder: string) => readdir(folder).catch(ifMissing<string[]>([]));
const hasData = async (folder: string) => (await entriesOf(folder)).some((name) => !NOT_DATA.includes(name));
const isUnfinished = async (copy: DataCopy, { mountPoint }: ClusterDisk) =>
  (await entriesOf(join(mountPoint, STAGE))).includes(completeName(copy));

async function diskOf({ disk: name, from, to }: DataCopy): Promise<ClusterDisk> {
  const disk = await requireClusterDisk(name);
  const { mountPoint } = disk;
  if (!isInDirectory(to, mountPoint) || isInDirectory(dirname(mountPoint), from))
    throw problemError({ code: "cures.not-on-disk", params: { from, to } });
  return disk;
}

/** A bind mount leaves out the mounts below it, and so shows what the cluster disk hides. */
function withSource<T>(
  { from }: DataCopy,
  { mountPoint }: ClusterDisk,
  work: (folder: string) => Promise<T>,
): Promise<T> {
  if (!isInDirectory(from, mountPoint)) return work(`${from}/`);
  const parent = dirname(mountPoint);
  return whileMounted(parent, ["--bind", "--read-only", "--make-private"], (top) =>
    work(`${join(top, relative(parent, from))}/`),
  );
}

export const readData: Executor<"cure.read-data"> = async (copy) => {
  const disk = await diskOf(copy);
  if (!(await isMounted(disk))) return { copy: "none" };
  if (await isUnfinished(copy, disk)) return { copy: "unfinished" };
  return { copy: !(await hasData(copy.to)) && (await withSource(copy, disk, hasData)) ? "possible" : "none" };
};

async function requireReady(copy: DataCopy, disk: ClusterDisk, tools: CopyTools): Promise<void> {
  const { from, to, units } = copy;
  const [running] = await withDependants(await Promise.all(units.map(readUnit)));
  if (running) throw problemError({ code: "cures.stop-first", params: { unit: running.id } });
  await tools.waitUnused([await realpath(from).catch(ifMissing(from)), to], [], 2);
  if (!(await isUnfinished(copy, disk)) && (await hasData(to)))
    throw problemError({ code: "cures.not-empty", params: { to } });
}

export async function planCopy(copy: DataCopy, tools: CopyTools): Promise<Plan> {
  const { from, to } = copy;
  const disk = await diskOf(copy);
  if (await isMounted(disk)) await requireReady(copy, disk, tools);
  return {
    effects: [phrase("cures.copies", { from, to })],
    harms: [phrase("cures.this-nodes-data", { group: disk.group })],
    async apply(context) {
      await awaitMounted(disk, context);
      await requireReady(copy, disk, tools);
      if (!(await isUnfinished(copy, disk)))
        await withSource(copy, disk, (source) => stage(source, copy, disk, tools, context));
      await whileHeld(disk, (root) => publish(root, copy, disk));
    },
  };
}

async function bytesOf(folder: string, signal: AbortSignal): Promise<number> {
  const { stdout } = await runCommand("du", ["--summarize", "--block-size=1", "--", folder], {
    timeoutMs: 0,
    signal,
  });
  return Number.parseInt(stdout, 10);
}

async function stage(
  source: string,
  copy: DataCopy,
  disk: ClusterDisk,
  tools: CopyTools,
  { signal, progress }: TaskContext,
): Promise<void> {
  const { from } = copy;
  if (!(await hasData(source))) throw problemError({ code: "cures.no-data", params: { from } });
  await requireNoLinkedData(source, copy);
  const total = await bytesOf(source, signal);
  await whileHeld(disk, (root) => makePrivateFolder(join(root, STAGE)));
  const inStage = <T>(work: (folder: string) => Promise<T>) => whileHeld(disk, work, STAGE);
  try {
    const { began } = await inStage(async (folder) => {
      const { bavail, bsize } = await statfs(folder);
      const free = bavail * bsize + (await bytesOf(`${folder}/`, signal));
      const params = {
        neededMib: Math.ceil(total / MIB),
        freeMib: Math.floor(free / MIB),
        place: disk.mountPoint,
      };
      if (total > free) throw problemError({ code: "protection.no-space", params });
      return tools.mirror(source, join(folder, PARTIAL), {
        baseline: null,
        isLast: true,
        signal,
        progress: (done) => progress({ done, total }),
      });
    });
    await requireReady(copy, disk, tools);
    if (await tools.hasChanged(source, began))
      throw problemError({ code: "cures.data-changed", params: { from } });
    await inStage((folder) => rename(join(folder, PARTIAL), join(folder, completeName(copy))));
  } catch (thrown) {
    // The disk may have left this node. The next copy then reuses the files.
    await inStage((folder) => rm(join(folder, PARTIAL), { recursive: true, force: true })).catch(() => {});
    throw thrown;
  }
}

/** A linked log folder or tablespace would stay on this node, and the new service would write to the original. */
async function requireNoLinkedData(source: string, { from, to }: DataCopy): Promise<void> {
  const { stdout } = await runCommand(
    "find",
    [source, "-type", "l", "-xtype", "d", "-printf", "%P\\0%l\\0"],
    { timeoutMs: 0 },
  );
  for (const [, name = "", target = ""] of stdout.matchAll(/([^\0]+)\0([^\0]+)\0/g)) {
    const place = target.startsWith("/") ? target : join(to, dirname(name), target);
    if (![to, "/usr", "/etc"].some((folder) => isInDirectory(place, folder)))
      throw problemError({ code: "cures.linked-data", params: { link: join(from, name), target } });
  }
}

/** Safe to repeat. Entry by entry, because the destination may be the top of the disk. */
async function publish(root: string, copy: DataCopy, { mountPoint }: ClusterDisk): Promise<void> {
  const complete = join(await makePrivateFolder(join(root, STAGE)), completeName(copy));
  const target = `${join(root, relative(mountPoint, copy.to))}/`;
  await mkdir(target, { recursive: true, mode: 0o755 });
  if ((await stat(target)).dev !== (await stat(complete)).dev)
    throw problemError({ code: "cures.not-on-disk", params: { from: copy.from, to: copy.to } });
  const slow = { timeoutMs: 0 };
  const entries = ["-mindepth", "1", "-maxdepth", "1", ...NOT_DATA.flatMap((name) => ["!", "-name", name])];
  await runCommand(
    "find",
    [complete, ...entries, "-exec", "mv", "--no-clobber", "--target-directory", target, "{}", "+"],
    slow,
  );
  if (await hasData(complete)) throw problemError({ code: "cures.not-empty", params: { to: copy.to } });
  // Only the folder's own owner, mode and ACL are left to copy.
  await runCommand(
    "rsync",
    ["--archive", "--acls", "--xattrs", "--numeric-ids", "--exclude=/*", `${complete}/`, target],
    slow,
  );
  await rm(complete, { recursive: true });
  await runCommand("rmdir", ["--ignore-fail-on-non-empty", "--", dirname(complete)]);
  await runCommand("sync", ["--file-system", "--", target], slow);
}
