import { lstat, rm, rmdir, statfs, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { bytesIn, rsyncWithProgress } from "@/agent/disks/rsync-with-progress";
import { removeTrees } from "@/agent/remove-trees";
import { runCommand } from "@/agent/run-command";
import type { TaskContext } from "@/agent/tasks/task-context";
import { ifMissing } from "@/common/if-missing";
import { flush, moveFilesInto, pendingFolder } from "@/features/storage/remote-site/agent/kept-files";
import { copiesFolder, newestCopy } from "@/features/storage/remote-site/agent/received-copies";
import {
  COMPLETE,
  RSYNC_COPY,
  RSYNC_EXACT_TIMES,
  SNAPSHOT_FOLDER,
} from "@/features/storage/snapshots/protocol";
import { problemError } from "@/protocol/phrase";

const MIB = 1024 ** 2;

/** They describe their own file system, and are immutable while quotas are on. */
const QUOTA_FILES = "/aquota.*";

function pathsOf(copies: string) {
  return {
    copies,
    /** Hard links to the copy that is being read, where the sender cannot rotate them away. */
    pinned: `${copies}.pinned`,
    /** Exists while the disk's files are partly old and partly new. */
    applying: `${copies}.applying`,
    /** Exists while they may be hard links to a copy, which a service would then change too. */
    linked: `${copies}.linked`,
  };
}

const exists = (file: string) => lstat(file).then(() => true, ifMissing(false));

/**
 * Makes the files below `root` equal to the newest complete copy. With `links` it moves no data, so it needs no space, and its
 * time depends only on the number of files. `held`: leads to the disk's private folder, even if a service replaces that.
 */
export async function applyCopy(
  { root, held }: Record<"root" | "held", string>,
  { id, links = false }: { id: string; links?: boolean | undefined },
  { signal, progress }: Pick<TaskContext, "signal" | "progress">,
): Promise<void> {
  const pending = await pendingFolder(root);
  const { copies, pinned, applying, linked } = pathsOf(join(held, id));
  const name = await newestCopy(copies);
  if (!name) throw problemError({ code: "site.no-copy" });
  // The sender deletes the mark before the files.
  const requireComplete = async () => {
    if (!(await exists(join(copies, name + COMPLETE)))) throw problemError({ code: "site.copy-gone" });
  };
  const copy = join(copies, name);
  const total = await bytesIn(copy, SNAPSHOT_FOLDER, signal);
  if (pending && !links) await requireRoomFor(copy);
  await removeTrees(pinned);
  // Linking needs no pin: each later transfer has as many links to make.
  if (!links) {
    await runCommand("cp", ["--archive", "--link", copy, pinned], { timeoutMs: 0, signal });
    await requireComplete();
  }
  const method = links ? [`--link-dest=${copy}`] : (await exists(linked)) ? ["--ignore-times"] : [];
  for (const mark of links ? [applying, linked] : [applying]) await writeFile(mark, "");
  await flush(root);
  if (pending) await moveFilesInto(pending, root);
  await rsyncWithProgress(
    [
      ...RSYNC_COPY,
      RSYNC_EXACT_TIMES,
      ...method,
      "--delete",
      `--exclude=${QUOTA_FILES}`,
      "--one-file-system",
      `${links ? copy : pinned}/`,
      `${root}/`,
    ],
    {
      signal,
      progress: (bytes) => progress({ done: Math.min(bytes, total), total }),
    },
  );
  await (links ? requireComplete() : removeTrees(pinned));
  await flush(root);
  for (const mark of links ? [applying] : [applying, linked]) await rm(mark, { force: true });
  await flush(root);
}

/** A full disk would receive no more copies. */
async function requireRoomFor(copy: string): Promise<void> {
  const { stdout } = await runCommand("du", ["--summarize", "--block-size=1M", copy], { timeoutMs: 0 });
  const { bavail, bsize } = await statfs(copy);
  const [needed, free] = [Number.parseInt(stdout, 10), Math.floor((bavail * bsize) / MIB)];
  if (needed > free) throw problemError({ code: "site.no-room", params: { needed, free } });
}

export const isHalfApplied = (root: string, link: string): Promise<boolean> =>
  exists(pathsOf(copiesFolder({ mountPoint: root }, link)).applying);

/** Before a site becomes active with the files that it has. They must be whole, and no longer wait to be moved aside. */
export async function activateFiles(root: string, link: string): Promise<void> {
  if (await isHalfApplied(root, link)) throw problemError({ code: "site.half-applied" });
  const pending = await pendingFolder(root);
  if (pending) await rmdir(pending);
}

export async function deleteCopies(root: string, link: string): Promise<void> {
  const { copies, pinned, linked } = pathsOf(copiesFolder({ mountPoint: root }, link));
  // The marks first, so that a half-deleted copy never counts as complete.
  await runCommand("find", [copies, "-maxdepth", "1", "-type", "f", "-delete"], { timeoutMs: 0 });
  await removeTrees(copies, pinned);
  await rm(linked, { force: true });
}
