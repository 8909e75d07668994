import { existsSync, renameSync } from "node:fs";
import { lstat, readdir, rm, stat } from "node:fs/promises";
import { dirname, join } from "node:path";
import { Refusal } from "@/server/backup/refusal";
import { endOrphanedInitdb } from "@/server/database/orphaned-initdb";
import { endOrphanedPostgres } from "@/server/database/orphaned-postgres";
import { databaseFolder } from "@/server/database/postgres-place";
import type { Log } from "@/server/log";
import { processUsing } from "@/server/start/data-directory";

/**
 * Whether there is data in the way of a restore to this directory.
 * @throws Refusal if a console uses it, or it cannot be replaced by a rename
 */
export async function holdsData(dataDir: string): Promise<boolean> {
  const found = await lstat(dataDir).catch(() => null);
  const entries = found?.isDirectory() ? await readdir(dataDir).catch(() => null) : [];
  if (found && !found.isDirectory())
    throw new Refusal(`${dataDir} is not a directory. Set UNDERSTUDY_DATA to the directory itself.`);
  if (found) await requireOwner(dataDir);
  if (!entries) throw new Refusal(`${dataDir} cannot be read.`);
  const pid = await processUsing(dataDir);
  if (pid) throw new Refusal(`A console (process ${pid}) uses ${dataDir}. Stop it first.`);
  if (found && found.dev !== (await stat(dirname(dataDir))).dev)
    throw new Refusal(
      `${dataDir} is a mount point, which cannot be replaced as a whole. Set UNDERSTUDY_DATA to a directory in it, for this command and for the console.`,
    );
  const database = await readdir(await databaseFolder(dataDir)).catch(() => []);
  return entries.length > 0 || database.length > 0;
}

/** As another user, the console could not read restored files, and root would take the database's files over. */
export async function requireOwner(dataDir: string): Promise<void> {
  const { uid } = await stat(dataDir);
  if (uid !== process.getuid?.())
    throw new Refusal(`${dataDir} belongs to the user with id ${uid}. Run this command as that user.`);
}

/** Renames a data directory and its database, which as root may be in another place. */
export async function moveData(from: string, to: string): Promise<void> {
  const [database, target] = await Promise.all([databaseFolder(from), databaseFolder(to)]);
  const isApart = database !== join(from, "postgres") && existsSync(database);
  // Synchronous, so that no signal handler of this process runs in between.
  if (isApart) renameSync(database, target);
  try {
    if (existsSync(from)) renameSync(from, to);
  } catch (thrown) {
    if (isApart) renameSync(target, database);
    throw thrown;
  }
}

/** Removes a data directory with its database, also if a killed process left Postgres running on it. */
export async function removeData(dataDir: string, log: Log): Promise<void> {
  const database = await databaseFolder(dataDir);
  await endOrphanedPostgres(join(database, "db"), log);
  await endOrphanedInitdb(database, log);
  // Children of an ended Postgres may still write for a moment.
  const retried = { recursive: true, force: true, maxRetries: 10 };
  await rm(database, retried);
  await rm(dataDir, retried);
}
