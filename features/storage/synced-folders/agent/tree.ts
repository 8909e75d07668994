import { createHash } from "node:crypto";
import { createReadStream, type Stats } from "node:fs";
import { lstat, readdir, readFile, readlink, stat } from "node:fs/promises";
import { ifMissing } from "@/common/if-missing";
import { CONFLICT_NAME, matcher, TEMPORARY_NAME } from "@/features/storage/synced-folders/compiler/paths";
import { type Entry, FILES_MAX, type Tree, WATCHED_LIMITS } from "@/features/storage/synced-folders/protocol";
import { problemError } from "@/protocol/phrase";

const BUCKETS = 2048;

export interface Found {
  /** Within the tree; empty for its root. */
  path: string;
  /** As bytes, because a name need not be UTF-8. */
  file: Buffer;
  stats: Stats;
}

/** Files, folders and links in a fixed order; nothing if the root is missing. Only a link at the root is followed. */
export async function walk(
  { directory, excludes }: Omit<Tree, "owners">,
  max: number = FILES_MAX,
): Promise<Found[]> {
  const isExcluded = matcher([...excludes, CONFLICT_NAME, TEMPORARY_NAME]);
  const found: Found[] = [];
  async function visit(file: Buffer, path: string): Promise<void> {
    const stats = await (path ? lstat(file) : stat(file)).catch(ifMissing(null));
    if (!stats || !(stats.isFile() || stats.isDirectory() || stats.isSymbolicLink())) return;
    if (found.push({ path, file, stats }) > max)
      throw problemError({ code: "folder.too-many", params: { path: directory, max } });
    if (!stats.isDirectory()) return;
    const names = await readdir(file, "buffer").catch(ifMissing<Buffer[]>([]));
    for (const name of names.sort(Buffer.compare)) {
      const child = path ? `${path}/${name}` : String(name);
      if (!isExcluded(child)) await visit(Buffer.concat([file, Buffer.from("/"), name]), child);
    }
  }
  await visit(Buffer.from(directory), "");
  return found;
}

export const hasFiles = async (directory: string): Promise<boolean> =>
  (await readdir(directory).catch(ifMissing([]))).some((name) => name !== "lost+found");

export const bytesOf = (found: Found[]): number => found.reduce((sum, { stats }) => sum + stats.size, 0);

export async function walkWatched(path: string): Promise<Found[]> {
  const { files, mib } = WATCHED_LIMITS;
  const found = await walk({ directory: path, excludes: [] }, files);
  if (bytesOf(found) > mib * 2 ** 20) throw problemError({ code: "folder.too-large", params: { path, mib } });
  return found;
}

export async function entriesOf(found: Found[], owners: Tree["owners"]): Promise<Entry[]> {
  const [users, groups] =
    owners === "names" ? await Promise.all(["/etc/passwd", "/etc/group"].map(readNames)) : [];
  const entries: Entry[] = [];
  for (const each of found) {
    const { uid, gid, mode, size, mtimeMs } = each.stats;
    const digest = await contentDigest(each).catch(ifMissing(null));
    // Unison copies neither the owner of a link nor the set-ID bits.
    const rights = each.stats.isSymbolicLink()
      ? ""
      : `${users?.get(uid) ?? uid}:${groups?.get(gid) ?? gid} ${(mode & 0o1777).toString(8)}`;
    if (digest)
      entries.push({ path: each.path, digest, rights, bytes: size, changedAt: Math.round(mtimeMs) });
  }
  return entries;
}

async function readNames(file: string): Promise<Map<number, string | undefined>> {
  const lines = (await readFile(file, "utf8")).split("\n").map((line) => line.split(":"));
  return new Map(lines.map(([name, , id]) => [Number(id), name]));
}

async function contentDigest({ file, stats }: Found): Promise<string> {
  if (stats.isDirectory()) return "folder";
  const hash = createHash("sha256");
  if (stats.isSymbolicLink()) return `link ${hash.update(await readlink(file, "buffer")).digest("base64")}`;
  // Files of the kernel have no size, and reading them can block.
  if (stats.size > 0)
    for await (const chunk of createReadStream(file, { end: stats.size - 1 })) hash.update(chunk);
  return hash.digest("base64");
}

export const digestOf = (entries: Entry[]): string =>
  createHash("sha256")
    .update(JSON.stringify(entries.map(({ path, digest, rights }) => [path, digest, rights])))
    .digest("base64")
    .slice(0, 22);

export const bucketOf = (path: string): number =>
  createHash("sha256").update(path).digest().readUInt16BE() % BUCKETS;

export function bucketDigests(entries: Entry[]): string[] {
  const buckets = Array.from({ length: BUCKETS }, (): Entry[] => []);
  for (const entry of entries) buckets[bucketOf(entry.path)]?.push(entry);
  return buckets.map(digestOf);
}
