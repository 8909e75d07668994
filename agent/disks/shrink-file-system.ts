import { mkdir, readFile, rm, statfs } from "node:fs/promises";
import { join } from "node:path";
import { checkedShare, resizedShare, runWithProgress } from "@/agent/disks/e2fs-progress";
import { readSuperblock, type Superblock } from "@/agent/disks/file-system";
import { dropCache } from "@/agent/disks/raw-device";
import { runCommand } from "@/agent/run-command";
import type { TaskContext } from "@/agent/tasks/task-context";
import { writeAtomically } from "@/agent/write-atomically";
import { ifMissing } from "@/common/if-missing";
import { problemError } from "@/protocol/phrase";

const MIB = 1024 ** 2;

interface Shrinking {
  device: string;
  uuid: string;
  /** The new size. */
  bytes: number;
  /** For the undo file. */
  folder: string;
  bootId: string;
}

/** The superblock is the only witness of a server outside the cluster. @throws ProblemError `disk.not-clean` */
export async function requireClean(device: string): Promise<Superblock> {
  await dropCache(device);
  const superblock = await readSuperblock(device);
  if (!superblock.isClean) throw problemError({ code: "disk.not-clean", params: { device } });
  return superblock;
}

/** Shrinks ext4, after undoing an interrupted attempt. Returns the undo file if the file system is left damaged. */
export async function shrinkFileSystem(
  shrinking: Shrinking,
  { progress, signal }: Pick<TaskContext, "progress" | "signal">,
): Promise<{ undoFile: string } | null> {
  const { device, uuid, bytes, folder, bootId } = shrinking;
  const { undoFile, attemptFile } = filesOf(shrinking);
  const requireSame = async () => {
    const superblock = await requireClean(device);
    if (superblock.uuid !== uuid) throw problemError({ code: "disk.changed", params: { device } });
    return superblock;
  };
  if (!(await recover(shrinking))) return { undoFile };
  const { bytes: total } = await requireSame();
  if (total <= bytes) return null;
  // The moved blocks, and the bitmaps and descriptors of all block groups.
  await requireSpace(folder, total - bytes + total / 4096 + 16 * MIB);
  const show = (share: number) => progress({ done: Math.round(share * total), total });
  const failure = (text: string) =>
    problemError({ code: "disk.not-shrunk", params: { device }, detail: { text } });

  signal.throwIfAborted();
  const checked = await runWithProgress(
    "e2fsck",
    ["-f", "-p", "-C", "1", device],
    (output) => show(checkedShare(output) / 2),
    signal,
  );
  signal.throwIfAborted();
  if (!isSound(checked)) throw failure(checked.output);

  const { mountedAt } = await requireSame();
  await writeAtomically(attemptFile, JSON.stringify({ bootId, mountedAt }), 0o600);
  // A cancellation waits: resize2fs cannot stop safely.
  const resized = await runWithProgress(
    "resize2fs",
    ["-p", "-z", undoFile, device, `${bytes / 1024}K`],
    (output) => show(0.5 + resizedShare(output) / 2),
  );
  if (!(await recover(shrinking))) return { undoFile };
  if (resized.exitCode !== 0) throw failure(resized.output);
  show(1);
  return null;
}

export const filesOf = ({ folder, uuid }: Pick<Shrinking, "folder" | "uuid">) => ({
  undoFile: join(folder, `${uuid}.e2undo`),
  attemptFile: join(folder, `${uuid}.json`),
});

/** Exit code 1: e2fsck corrected harmless errors. */
const isSound = ({ exitCode }: { exitCode: number | null }) => exitCode === 0 || exitCode === 1;

/** Ends the last attempt. resize2fs marks the file system as faulty until it has finished. false: it is damaged. */
async function recover(shrinking: Shrinking): Promise<boolean> {
  const { device, uuid, bootId } = shrinking;
  const { undoFile, attemptFile } = filesOf(shrinking);
  const attempt: { bootId: string; mountedAt: number | null } | null = await readFile(
    attemptFile,
    "utf8",
  ).then(JSON.parse, ifMissing(null));
  if (attempt) {
    await dropCache(device);
    const found = await readSuperblock(device).catch(() => null);
    if (found && found.uuid !== uuid) throw problemError({ code: "disk.changed", params: { device } });
    if (!found?.isClean) {
      if (found && found.mountedAt !== attempt.mountedAt) return false;
      const check = (mode: string) => runWithProgress("e2fsck", ["-f", mode, device], () => {});
      // After a crash the undo file may lack its end (resize2fs(8)), and would overwrite blocks that files have moved to.
      const isUndone =
        attempt.bootId === bootId &&
        (await runCommand("e2undo", [undoFile, device], { timeoutMs: 0, accept: "any" })).exitCode === 0;
      if (!isUndone && (await check("-n")).exitCode !== 0) return false;
      if (!isSound(await check("-p"))) return false;
    }
  }
  for (const file of [attemptFile, undoFile]) await rm(file, { force: true });
  return true;
}

async function requireSpace(folder: string, bytes: number): Promise<void> {
  await mkdir(folder, { recursive: true, mode: 0o700 });
  const { bavail, bsize } = await statfs(folder);
  if (bavail * bsize < bytes)
    throw problemError({ code: "disk.no-undo-space", params: { folder, megabytes: Math.ceil(bytes / MIB) } });
}
