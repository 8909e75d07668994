import { randomUUID } from "node:crypto";
import { mkdir, open, readFile, rename, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { paths } from "@/agent/paths";
import { runCommand } from "@/agent/run-command";
import { writeAtomically } from "@/agent/write-atomically";
import { ifMissing } from "@/common/if-missing";
import { type Edit, editedText } from "@/features/cures/agent/edits";
import { systemctl } from "@/features/cures/agent/units";
import { RESUMED_WITHIN_MS } from "@/protocol/job";
import { phrase, problemError } from "@/protocol/phrase";

/** Not beside the files, where an include with a wildcard would read them. */
const KEPT = `${paths.state}/replaced`;
const RECORD = `${KEPT}/unfinished.json`;

export const keepsOldFiles = phrase("cures.keeps-files", { folder: KEPT });

interface Unfinished {
  at: number;
  files: { path: string; before: string; after: string }[];
  /** It may have read the new files. */
  unit?: string;
}

interface Proof {
  test?(): Promise<void>;
  restart?: { unit: string; awaitServing(): Promise<void> };
}

/** Keeps the old files, and restores them if the new ones fail their proof. */
export async function replaceFiles(edits: readonly Edit[], { test, restart }: Proof = {}): Promise<void> {
  const files = [...new Set(edits.map(({ file }) => file))].map((file) => ({
    path: file.path,
    before: file.text,
    after: editedText(file, edits),
  }));
  const at = Date.now();
  for (const { path, before } of files) {
    const kept = join(KEPT, new Date(at).toISOString(), path);
    await mkdir(dirname(kept), { recursive: true, mode: 0o700 });
    await writeAtomically(kept, Buffer.from(before, "latin1"), 0o600);
  }
  const record = (unit?: string) =>
    writeAtomically(RECORD, JSON.stringify({ at, files, unit } satisfies Unfinished), 0o600);
  await record();
  try {
    for (const { path, after } of files) await rewrite(path, after);
    await test?.();
    if (restart) {
      const { unit, awaitServing } = restart;
      await record(unit);
      await systemctl("restart", "--", unit)
        .then(awaitServing)
        .catch((cause) => {
          throw problemError({ code: "cures.not-listening", params: { unit } }, { cause });
        });
    }
  } catch (thrown) {
    await restoreFiles();
    throw thrown;
  }
  await rm(RECORD);
}

/** Rolls back a failed or interrupted replacement. Skips files that were edited afterwards. */
export async function restoreFiles(): Promise<void> {
  const unfinished: Unfinished | null = await readFile(RECORD, "utf8").then(JSON.parse, ifMissing(null));
  if (!unfinished) return;
  const { at, files, unit } = unfinished;
  try {
    if (Date.now() - at > RESUMED_WITHIN_MS) return;
    for (const { path, before, after } of files)
      if ((await readFile(path, "latin1")) === after) await rewrite(path, before);
    if (!unit) return;
    // Failed starts may have reached the unit's limit.
    await runCommand("systemctl", ["reset-failed", "--", unit], { accept: "any" });
    await systemctl("restart", "--", unit);
  } catch (cause) {
    throw problemError({ code: "cures.not-restored", params: { folder: KEPT } }, { cause });
  } finally {
    await rm(RECORD);
  }
}

/** Atomic, and keeps owner, mode, ACL and label. */
async function rewrite(path: string, text: string): Promise<void> {
  const temporary = join(dirname(path), `.${randomUUID()}`);
  const file = await open(temporary, "wx", 0o600);
  try {
    // By descriptor, because the folder may belong to the service's user.
    await runCommand("cp", [
      "--attributes-only",
      "--preserve=all",
      "--",
      path,
      `/proc/${process.pid}/fd/${file.fd}`,
    ]);
    await file.writeFile(text, "latin1");
    await file.sync();
    await rename(temporary, path);
    await runCommand("sync", ["--", dirname(path)], { timeoutMs: 0 });
  } finally {
    await file.close();
    await rm(temporary, { force: true });
  }
}
