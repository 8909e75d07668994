import { chmod, lchown, lstat, readFile, rm, rmdir, unlink } from "node:fs/promises";
import { isDeepStrictEqual } from "node:util";
import { runCommand } from "@/agent/run-command";
import { ifMissing } from "@/common/if-missing";
import type { CopyRecord } from "@/features/standby-check/agent/copy-record";
import { FileReader } from "@/features/standby-check/agent/file-reader";
import { readForeignPaths } from "@/features/standby-check/agent/foreign-paths";
import type { OwnerLink } from "@/features/standby-check/agent/owner-link";
import { requireStandby } from "@/features/standby-check/agent/require-standby";
import { pack, unpack } from "@/features/standby-check/agent/tar";
import { type FileChange, fileChanges } from "@/features/standby-check/model/file-changes";
import { isSelected, parentsOf, selectFiles } from "@/features/standby-check/model/scope";
import type { Entry, Scope } from "@/features/standby-check/protocol-tasks";
import { problemError } from "@/protocol/phrase";

const pathsOf = (list: readonly { path: string }[]) => list.map(({ path }) => path);
const changedMeanwhile = () =>
  problemError({
    code: "standby.copy-broken",
    detail: { text: "Files or mounts have changed on the standby." },
  });
const unexpected = () =>
  problemError({
    code: "standby.copy-broken",
    detail: { text: "The owner sent other files than were asked for." },
  });

/** Makes the service's files equal to the owner's. Nothing changes before all have arrived and the old ones are kept. */
export async function copyFiles(scope: Scope, owner: OwnerLink, record: CopyRecord): Promise<void> {
  await restoreFiles(record);
  const list = await owner.list();
  const changes = await findChanges(scope, list);
  const wanted = changes.flatMap((each) => each.wanted ?? []);
  const present = changes.flatMap((each) => each.present ?? []);
  if (wanted.length > 0) {
    const total = wanted.reduce((sum, { bytes }) => sum + bytes, 0);
    await owner.download({ ask: "files", paths: pathsOf(wanted) }, record.incoming, total);
    await requireExactly(record.incoming, wanted);
  }
  if (present.length > 0) await pack(record.kept, pathsOf(present));
  if (!isDeepStrictEqual(changes, await findChanges(scope, list))) throw changedMeanwhile();
  await requireStandby(record);
  const { roots, hasNumericOwner } = selectFiles(scope);
  const folders = pathsOf([...list.parents, ...roots]);
  const ofOtherKind = changes.filter((each) => each.wanted?.kind !== each.present?.kind);
  await record.note({ files: { written: [], hasKept: present.length > 0, folders } });
  await remove(pathsOf(ofOtherKind.filter((each) => each.present)));
  // Only now: before, one of these paths could lead through a link that the copy replaces.
  await record.note({
    files: {
      written: pathsOf(ofOtherKind.filter((each) => each.wanted)),
      hasKept: present.length > 0,
      folders,
    },
  });
  if (wanted.length > 0) await unpack(record.incoming, folders);
  for (const entry of wanted) if (hasNumericOwner(entry.path)) await setOwner(entry);
}

/** tar has chosen the owner by name. */
async function setOwner({ path, kind, uid, gid, mode }: Entry): Promise<void> {
  const stats = await lstat(path);
  if (stats.uid === uid && stats.gid === gid) return;
  await lchown(path, uid, gid);
  // A change of the owner clears the set-id bits.
  if (kind === "file" && stats.isFile()) await chmod(path, mode);
}

export async function restoreFiles(record: CopyRecord): Promise<void> {
  const { files } = record.changes;
  if (!files) return;
  await remove(files.written);
  await record.note({ files: { ...files, written: [] } });
  if (files.hasKept) await unpack(record.kept, files.folders);
  await record.note({ files: null });
}

async function findChanges(
  scope: Scope,
  { parents, entries }: Record<"parents" | "entries", Entry[]>,
): Promise<FileChange[]> {
  const selection = selectFiles(scope);
  if ((await readForeignPaths(scope)).length > 0) throw changedMeanwhile();
  if (!entries.every(({ path }) => isSelected(selection, path))) throw unexpected();
  // A root that the owner lacks stays: its disk may just not be mounted.
  const offered = new Set(pathsOf(entries));
  const roots = selection.roots.filter(({ path }) => offered.has(path));
  const reader = new FileReader(selection);
  const missing = new Set(roots.flatMap(({ path }) => parentsOf(path)));
  for (const { path } of await reader.parents()) missing.delete(path);
  const link = parents.find(({ path, kind }) => kind === "link" && missing.has(path));
  if (link) throw problemError({ code: "standby.link-missing", params: { path: link.path } });
  return fileChanges(
    [...parents.filter(({ path }) => missing.has(path)), ...entries],
    await reader.trees(roots),
  );
}

async function requireExactly(archive: string, wanted: readonly Entry[]): Promise<void> {
  const index = `${archive}.index`;
  await runCommand(
    "tar",
    ["--list", `--file=${archive}`, "--quoting-style=literal", `--index-file=${index}`],
    { timeoutMs: 0 },
  );
  const names = await readFile(index, "utf8");
  await rm(index);
  if (names !== wanted.map(({ path, kind }) => `.${path}${kind === "folder" ? "/" : ""}\n`).join(""))
    throw unexpected();
}

/** A folder stays if it has other content, such as data. */
async function remove(sortedPaths: readonly string[]): Promise<void> {
  for (const path of [...sortedPaths].reverse()) {
    const stats = await lstat(path).catch(ifMissing(null));
    if (!stats) continue;
    await (stats.isDirectory() ? rmdir(path) : unlink(path)).catch((error: NodeJS.ErrnoException) => {
      if (error.code !== "ENOTEMPTY") throw error;
    });
  }
}
