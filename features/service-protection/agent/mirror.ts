import { createHash, randomUUID } from "node:crypto";
import { once } from "node:events";
import { lstat, mkdir, readdir, realpath, rename, rm, utimes } from "node:fs/promises";
import { join } from "node:path";
import { rsyncWithProgress } from "@/agent/disks/rsync-with-progress";
import { removeTrees } from "@/agent/remove-trees";
import { runCommand, startCommand } from "@/agent/run-command";
import { problemError } from "@/protocol/phrase";
import { toProblem } from "@/protocol/problem";

const EXACT = [
  "--archive",
  "--hard-links",
  "--acls",
  "--xattrs",
  "--numeric-ids",
  "--delete",
  "--modify-window=-1",
];
/** rsync's exit codes for files that shrank or vanished while it read them. */
const CHANGED_MEANWHILE = [23, 24];
/** File systems round their times, and set them when a write begins. */
const MARGIN_MS = 2000;

/** What a complete pass saw when it began. */
export interface Baseline {
  began: number;
  /** A digest of inode and path for each folder. */
  folders: string[];
}

interface Pass {
  /** Null: nothing is known about the copy. */
  baseline: Baseline | null;
  /** Nothing writes to the source, so every error counts. */
  isLast: boolean;
  signal?: AbortSignal | undefined;
  progress?(bytes: number): void;
}

export async function flush(folder: string): Promise<void> {
  await runCommand("sync", ["--file-system", "--", folder], { timeoutMs: 0 });
}

/** Makes the folder `to` equal to `from`, durably. Nobody else may have access to `to`. */
export async function mirror(
  from: string,
  to: string,
  { baseline, isLast, ...listeners }: Pass,
): Promise<Baseline> {
  const began = Date.now();
  await mkdir(to, { recursive: true });
  // A write through a memory map changes the file's times only if its page was clean.
  if (!isLast) await flush(from);
  const folders = await markChanges(from, to, baseline, isLast);
  // Before 3.2.4, rsync could damage a file with both --sparse and --inplace.
  const first = (await readdir(to)).length > 0 ? ["--sparse", "--checksum"] : ["--sparse"];
  const method = baseline ? ["--inplace", "--no-whole-file"] : first;
  await rsyncWithProgress([...EXACT, ...method, `${from}/`, `${to}/`], listeners).catch((thrown) => {
    if (isLast || !CHANGED_MEANWHILE.includes(toProblem(thrown).detail.command?.exitCode ?? 0)) throw thrown;
  });
  await flush(to);
  return { began, folders };
}

export async function hasChanged(folder: string, since: number): Promise<boolean> {
  // Files from before a correction of the clock may lie in the future.
  const period = [...changedAfter(since), "!", ...changedAfter(Date.now() + MARGIN_MS)];
  return (await runCommand("find", [folder, ...period, "-print", "-quit"], { timeoutMs: 0 })).stdout !== "";
}

const changedAfter = (ms: number) => ["-newerct", `@${ms / 1000}`];

/** Makes rsync notice changes that keep a file's size and modification time. Returns the digests of the folders. */
async function markChanges(
  from: string,
  to: string,
  baseline: Baseline | null,
  isLast: boolean,
): Promise<string[]> {
  const top = await realpath(to, "latin1");
  const files = baseline ? ["-o", "-type", "f", ...changedAfter(baseline.began - MARGIN_MS)] : [];
  const find = startCommand("find", [
    `${from}/`,
    "-mindepth",
    "1",
    "(",
    "-type",
    "d",
    ...files,
    ")",
    "-printf",
    "%y%i/%P\\0",
  ]);
  const ended = once(find, "close");
  find.stderr.resume();
  const known = new Set(baseline?.folders);
  const folders = [];
  let rest = "";
  // Latin-1 keeps the bytes of names in any encoding.
  for await (const chunk of find.stdout.setEncoding("latin1")) {
    const entries = `${rest}${chunk}`.split("\0");
    rest = entries.pop() ?? "";
    for (const entry of entries) {
      const digest = entry.startsWith("d")
        ? createHash("sha256").update(entry).digest("base64").slice(0, 12)
        : "";
      if (digest) folders.push(digest);
      if (baseline && !known.has(digest))
        await invalidate(Buffer.from(top + entry.slice(entry.indexOf("/")), "latin1"), to);
    }
  }
  const [exitCode] = await ended;
  if (exitCode !== 0 && isLast) throw problemError({ code: "command.failed", params: { program: "find" } });
  return folders;
}

async function invalidate(copy: Buffer, top: string): Promise<void> {
  // The copy may still have a link where the source now has a folder.
  if (!(await realpath(copy, "buffer").catch(() => null))?.equals(copy)) return;
  const status = await lstat(copy);
  // A write in place would also change a file's other names.
  if (!status.isDirectory()) return status.isFile() && status.nlink === 1 ? utimes(copy, 0, 0.5) : rm(copy);
  // The files of a renamed folder keep their times. Its name may not be UTF-8, which an argument must be.
  const doomed = join(top, randomUUID());
  await rename(copy, doomed);
  await removeTrees(doomed);
}
