import { existsSync } from "node:fs";
import { open, readFile, rename } from "node:fs/promises";
import { join } from "node:path";
import { ifMissing } from "@/common/if-missing";

/** Beside `db`: the database that a migration to a new major version of Postgres fills. */
export const nextDatabase = (home: string): string => join(home, "db.next");

/** The major version of Postgres that made a database; null: there is no database. */
export async function majorOf(dbDir: string): Promise<number | null> {
  return readFile(join(dbDir, "PG_VERSION"), "utf8").then(Number, ifMissing(null));
}

/** Replaces `db` with the complete next database. Returns where the old one is kept. */
export async function switchToNext(home: string, oldMajor: number): Promise<string> {
  const kept = join(home, `db.postgres-${oldMajor}-${new Date().toISOString().replace(/[-:.]/g, "")}`);
  await rename(join(home, "db"), kept);
  await finishSwitch(home);
  return kept;
}

/** The second half of {@link switchToNext}. Every start calls it, because the power can fail between the two renames. */
export async function finishSwitch(home: string): Promise<void> {
  if (existsSync(join(home, "db")) || !existsSync(nextDatabase(home))) return;
  await rename(nextDatabase(home), join(home, "db"));
  await flush(home);
}

/** Writes a file, or the names in a directory, to the disk. */
export async function flush(path: string): Promise<void> {
  const handle = await open(path, "r");
  await handle.sync().finally(() => handle.close());
}
