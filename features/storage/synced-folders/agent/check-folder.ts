import { existsSync } from "node:fs";
import { open, realpath, statfs } from "node:fs/promises";
import { basename, dirname } from "node:path";
import { readHostKey } from "@/agent/ssh/keys";
import type { Executor } from "@/agent/tasks/task-context";
import { ifMissing } from "@/common/if-missing";
import { bytesOf, type Found, walk } from "@/features/storage/synced-folders/agent/tree";
import { requireOrdinaryFolder } from "@/features/storage/synced-folders/compiler/paths";
import { problemError } from "@/protocol/phrase";

const DATABASE_NAME =
  /^(PG_VERSION|ibdata1|aria_log_control|WiredTiger|data\.mdb|.*\.(ibd|MYD|aof|ldf|laccdb))$/;
const SQLITE_HEADER = "SQLite format 3\0";
const SQLITE_SMALLEST_PAGE = 512;

export const checkFolder: Executor<"folder.check"> = async (tree) => {
  const path = tree.directory;
  // It is also asked for existing folders. The console checks new ones strictly.
  requireOrdinaryFolder(path, { isSetUp: true });
  let nearest = path;
  while (!existsSync(nearest)) nearest = dirname(nearest);
  const real = await realpath(nearest);
  if (real !== nearest) throw problemError({ code: "folder.link", params: { path: nearest, real } });
  const found = await walk(tree);
  if (found[0]?.stats.isFile()) throw problemError({ code: "folder.is-file", params: { path } });
  const [database] = await findDatabases(found);
  if (database) throw problemError({ code: "folder.database", params: { path: `${path}/${database}` } });
  const hostKey = await readHostKey();
  if (!hostKey) throw problemError({ code: "folder.no-ssh" });
  const { bavail, bsize } = await statfs(nearest);
  return { exists: found.length > 0, bytes: bytesOf(found), freeBytes: bavail * bsize, hostKey };
};

export async function findDatabases(found: Found[]): Promise<string[]> {
  const paths: string[] = [];
  for (const each of found) if (await isDatabase(each).catch(ifMissing(false))) paths.push(each.path);
  return paths;
}

/** Also one that is closed at the moment: a web application opens its database for each request. */
async function isDatabase({ path, file, stats }: Found): Promise<boolean> {
  if (!stats.isFile()) return false;
  if (DATABASE_NAME.test(basename(path))) return true;
  if (stats.size === 0 || stats.size % SQLITE_SMALLEST_PAGE !== 0) return false;
  const handle = await open(file);
  const { buffer } = await handle
    .read({ buffer: Buffer.alloc(SQLITE_HEADER.length) })
    .finally(() => handle.close());
  return String(buffer) === SQLITE_HEADER;
}
