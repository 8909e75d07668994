import { mkdir, realpath, rename, rm, stat } from "node:fs/promises";
import { dirname, join, relative } from "node:path";
import { awaitMounted, isMounted, whileHeld } from "@/agent/disks/mounts";
import { makePrivateFolder } from "@/agent/disks/private-folder";
import { removeTrees } from "@/agent/remove-trees";
import { runCommand } from "@/agent/run-command";
import type { TaskContext } from "@/agent/tasks/task-context";
import { ifMissing } from "@/common/if-missing";
import type { ClusterDisk } from "@/compiler/editing/cluster-disks";
import {
  completeName,
  diskOf,
  hasData,
  isUnfinished,
  NOT_DATA,
  PARTIAL,
  SET_ASIDE,
  STAGE,
} from "@/features/cures/agent/copy/destination";
import {
  type CopyTools,
  isOutdated,
  measureSource,
  recordCopy,
  withSource,
} from "@/features/cures/agent/copy/source";
import type { Plan } from "@/features/cures/agent/plan";
import { readUnit, withDependants } from "@/features/cures/agent/units";
import type { DataCopy } from "@/features/cures/protocol";
import { phrase, problemError } from "@/protocol/phrase";

async function requireReady(copy: DataCopy, disk: ClusterDisk, tools: CopyTools): Promise<void> {
  const { from, to, units } = copy;
  const [running] = await withDependants(await Promise.all(units.map(readUnit)));
  if (running) throw problemError({ code: "cures.stop-first", params: { unit: running.id } });
  await tools.waitUnused([await realpath(from).catch(ifMissing(from)), to], [], 2);
  if (!(await isUnfinished(copy, disk)) && (await hasData(to)) && !(await isOutdated(copy, disk, tools)))
    throw problemError({ code: "cures.not-empty", params: { to } });
}

export async function planCopy(copy: DataCopy, tools: CopyTools): Promise<Plan> {
  const { from, to } = copy;
  const disk = await diskOf(copy);
  if (await isMounted(disk)) await requireReady(copy, disk, tools);
  const replaces = await isOutdated(copy, disk, tools);
  return {
    effects: [phrase("cures.copies", { from, to })],
    harms: [
      phrase("cures.this-nodes-data", { group: disk.group }),
      ...(replaces ? [phrase("cures.sets-aside", { to, folder: join(disk.mountPoint, SET_ASIDE) })] : []),
    ],
    async apply(context) {
      await awaitMounted(disk, context);
      await requireReady(copy, disk, tools);
      if (!(await isUnfinished(copy, disk)))
        await withSource(copy, disk, (source) => stage(source, copy, disk, tools, context));
      await whileHeld(disk, (root) => publish(root, copy, disk));
    },
  };
}

async function stage(
  source: string,
  copy: DataCopy,
  disk: ClusterDisk,
  tools: CopyTools,
  { signal, progress }: TaskContext,
): Promise<void> {
  const { from } = copy;
  const total = await measureSource(source, copy, disk, signal);
  await whileHeld(disk, (root) => makePrivateFolder(join(root, STAGE)));
  const inStage = <T>(work: (folder: string) => Promise<T>) => whileHeld(disk, work, STAGE);
  try {
    const { began } = await inStage((folder) =>
      tools.mirror(source, join(folder, PARTIAL), {
        baseline: null,
        isLast: true,
        signal,
        progress: (done) => progress({ done, total }),
      }),
    );
    await requireReady(copy, disk, tools);
    if (await tools.hasChanged(source, began))
      throw problemError({ code: "cures.data-changed", params: { from } });
    if (await hasData(copy.to)) await whileHeld(disk, (root) => setAside(root, copy, disk));
    await recordCopy(copy, began);
    await inStage((folder) => rename(join(folder, PARTIAL), join(folder, completeName(copy))));
  } catch (thrown) {
    // The disk may have left this node. The next copy then reuses the files.
    await inStage((folder) => removeTrees(join(folder, PARTIAL))).catch(() => {});
    throw thrown;
  }
}

const slow = { timeoutMs: 0 };

/** Entry by entry, because either folder may be the top of the disk. */
async function moveData(from: string, to: string): Promise<void> {
  const entries = ["-mindepth", "1", "-maxdepth", "1", ...NOT_DATA.flatMap((name) => ["!", "-name", name])];
  await runCommand(
    "find",
    [`${from}/`, ...entries, "-exec", "mv", "--no-clobber", "--target-directory", to, "{}", "+"],
    slow,
  );
}

/** A link may lead off the disk. */
async function targetIn(root: string, { from, to }: DataCopy, { mountPoint }: ClusterDisk): Promise<string> {
  const target = `${join(root, relative(mountPoint, to))}/`;
  await mkdir(target, { recursive: true, mode: 0o755 });
  if ((await stat(target)).dev !== (await stat(root)).dev)
    throw problemError({ code: "cures.not-on-disk", params: { from, to } });
  return target;
}

async function setAside(root: string, copy: DataCopy, disk: ClusterDisk): Promise<void> {
  const kept = join(await makePrivateFolder(join(root, SET_ASIDE)), new Date().toISOString());
  await mkdir(kept);
  await moveData(await targetIn(root, copy, disk), kept);
}

/** Safe to repeat. */
async function publish(root: string, copy: DataCopy, disk: ClusterDisk): Promise<void> {
  const complete = join(await makePrivateFolder(join(root, STAGE)), completeName(copy));
  const target = await targetIn(root, copy, disk);
  await moveData(complete, target);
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
