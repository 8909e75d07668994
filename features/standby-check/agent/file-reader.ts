import { createHash } from "node:crypto";
import { constants, type Stats } from "node:fs";
import { lstat, open, readdir, readlink, realpath } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { ifMissing } from "@/common/if-missing";
import { lookUp } from "@/features/standby-check/agent/read-accounts";
import {
  isOfTheServer,
  isShared,
  parentsOf,
  type Root,
  type Selection,
} from "@/features/standby-check/model/scope";
import type { AccountKind, Entry } from "@/features/standby-check/protocol-tasks";
import { problemError } from "@/protocol/phrase";

const MASKED_UP_TO_BYTES = 256 * 1024;
const MOST_CACHED = 100_000;

type Digests = Pick<Entry, "digest" | "maskedDigest">;

/** By path. An unchanged file is read only once. */
const cache = new Map<string, { stamp: string; digests: Digests }>();

const digestOf = (content: string | Buffer): string => createHash("sha256").update(content).digest("base64");

/** Finds each of the words; null: there are none. */
export const patternOf = (words: readonly string[]): RegExp | null =>
  words.length > 0
    ? new RegExp(`\\b(${words.map((word) => word.replace(/\W/g, "\\$&")).join("|")})\\b`, "g")
    : null;

/** Describes a service's files. It follows no link below a root, and skips sockets, pipes and devices. */
export class FileReader {
  readonly #names = new Map<string, string>();
  readonly #ownWords: RegExp | null;

  /** After `deadline`, on the monotonic clock, files that are not in the cache get an empty digest. */
  constructor(
    private readonly selection: Selection,
    ownWords: readonly string[] = [],
    private readonly deadline = Number.POSITIVE_INFINITY,
  ) {
    this.#ownWords = patternOf(ownWords);
  }

  async *tree({ path, hasContent }: Root): AsyncGenerator<Entry> {
    const real = await resolveParents(path);
    if (isOfTheServer(real) || isShared(real))
      throw problemError({ code: "standby.leads-elsewhere", params: { path, real } });
    yield* this.#walk(path, hasContent);
  }

  async trees(roots: readonly Root[]): Promise<Entry[]> {
    const entries: Entry[] = [];
    for (const root of roots) for await (const entry of this.tree(root)) entries.push(entry);
    return entries;
  }

  /** The folders above the roots. */
  async parents(): Promise<Entry[]> {
    const entries: Entry[] = [];
    for (const path of new Set(this.selection.roots.flatMap((root) => parentsOf(root.path))))
      for await (const entry of this.#walk(path, false)) entries.push(entry);
    return entries;
  }

  async *#walk(path: string, hasContent: boolean): AsyncGenerator<Entry> {
    const entry = await this.#describe(path).catch(ifMissing(undefined));
    if (entry === undefined && path.includes("\uFFFD"))
      throw problemError({ code: "standby.name-not-unicode", params: { path } });
    if (!entry) return;
    yield entry;
    if (entry.kind !== "folder" || !hasContent) return;
    for (const name of (await readdir(path).catch(ifMissing([]))).sort())
      if (!this.selection.isLeftOut(`${path}/${name}`)) yield* this.#walk(`${path}/${name}`, true);
  }

  async #describe(path: string): Promise<Entry | null> {
    const stats = await lstat(path);
    const { uid, gid } = stats;
    const isNumeric = this.selection.hasNumericOwner(path);
    const common = {
      path,
      uid,
      gid,
      user: isNumeric ? String(uid) : await this.#nameOf("user", uid),
      group: isNumeric ? String(gid) : await this.#nameOf("group", gid),
      mode: stats.mode & 0o7777,
      bytes: 0,
      changedAt: Math.round(stats.mtimeMs),
    };
    if (stats.isDirectory()) return { ...common, kind: "folder", digest: "-" };
    if (stats.isSymbolicLink()) return { ...common, kind: "link", digest: digestOf(await readlink(path)) };
    return stats.isFile()
      ? { ...common, kind: "file", bytes: stats.size, ...(await this.#digests(path, stats)) }
      : null;
  }

  async #nameOf(kind: AccountKind, id: number): Promise<string> {
    const name = this.#names.get(kind + id) ?? (await lookUp(kind, [id]))[0]?.name ?? String(id);
    this.#names.set(kind + id, name);
    return name;
  }

  async #digests(path: string, { ino, size, ctimeMs }: Stats): Promise<Digests> {
    const stamp = [ino, size, ctimeMs, this.#ownWords?.source].join();
    const known = cache.get(path);
    if (known?.stamp === stamp) return known.digests;
    if (performance.now() > this.deadline) return { digest: "" };
    const digests = await readDigests(path, size <= MASKED_UP_TO_BYTES ? this.#ownWords : null);
    if (known || cache.size < MOST_CACHED) cache.set(path, { stamp, digests });
    return digests;
  }
}

async function readDigests(path: string, ownWords: RegExp | null): Promise<Digests> {
  // The file's user may have replaced it with a link or a pipe.
  const file = await open(path, constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK);
  const hash = createHash("sha256");
  let text = "";
  for await (const chunk of file.createReadStream()) {
    hash.update(chunk);
    if (ownWords) text += chunk.toString("latin1");
  }
  const masked = ownWords ? text.replace(ownWords, "\0") : text;
  return { digest: hash.digest("base64"), ...(masked !== text && { maskedDigest: digestOf(masked) }) };
}

/** Where the path leads, also if it does not exist yet. */
export async function resolveParents(path: string): Promise<string> {
  const parent = await realpath(dirname(path)).catch(ifMissing(null));
  return join(parent ?? (await resolveParents(dirname(path))), basename(path));
}
