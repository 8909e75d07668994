import { createHash, randomUUID } from "node:crypto";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import type { ClientBase } from "pg";
import type { Log } from "@/server/log";
import { StartFault } from "@/server/start/start-fault";

/** The advisory lock that Prisma's own migration engine takes, so that both never migrate at once. */
export const PRISMA_LOCK = 72707369;

/** Prisma's own bookkeeping, so that its tools understand a database migrated by us. */
const bookkeeping = `CREATE TABLE IF NOT EXISTS "_prisma_migrations" (
  "id" VARCHAR(36) PRIMARY KEY NOT NULL, "checksum" VARCHAR(64) NOT NULL, "finished_at" TIMESTAMPTZ,
  "migration_name" VARCHAR(255) NOT NULL, "logs" TEXT, "rolled_back_at" TIMESTAMPTZ,
  "started_at" TIMESTAMPTZ NOT NULL DEFAULT now(), "applied_steps_count" INTEGER NOT NULL DEFAULT 0)`;

export interface Migration {
  name: string;
  sql: string;
  checksum: string;
}

/** The migrations in prisma/migrations, in the order in which they apply. */
export async function migrationsIn(directory: string): Promise<Migration[]> {
  const entries = await readdir(directory, { withFileTypes: true });
  const names = entries.filter((entry) => entry.isDirectory()).map((entry) => entry.name);
  return Promise.all(
    names.sort().map(async (name) => {
      const sql = await readFile(join(directory, name, "migration.sql"), "utf8");
      return { name, sql, checksum: createHash("sha256").update(sql).digest("hex") };
    }),
  );
}

/** The migrations that a database has, by name, with their checksums. */
export async function appliedMigrations(client: ClientBase): Promise<Map<string, string>> {
  const { rows } = await client.query<{ migration_name: string; checksum: string }>(
    `SELECT "migration_name", "checksum" FROM "_prisma_migrations"
     WHERE "finished_at" IS NOT NULL AND "rolled_back_at" IS NULL ORDER BY "migration_name"`,
  );
  return new Map(rows.map((row) => [row.migration_name, row.checksum]));
}

/** Creates the tables as these migrations leave them, in the caller's transaction, with empty bookkeeping. */
export async function createTables(client: ClientBase, migrations: Migration[]): Promise<void> {
  await client.query(bookkeeping);
  for (const { sql } of migrations) await client.query(sql);
}

export interface Upgrade {
  /** Of this console. */
  version: string;
  /** Called before the tables of a database with data are changed. What it throws prevents the change. */
  backUp(): Promise<unknown>;
}

/**
 * Applies the SQL files of prisma/migrations that this database does not have yet, all in one transaction: after a failure the
 * previous version of the console can still start. Returns their names.
 * @throws Error if a newer console has used the database, if the file of an applied migration was changed, or if one fails.
 * Then nothing was changed.
 */
export async function migrate(
  client: ClientBase,
  directory: string,
  log: Log,
  upgrade?: Upgrade,
): Promise<string[]> {
  await client.query("SELECT pg_advisory_lock($1)", [PRISMA_LOCK]);
  try {
    await client.query(bookkeeping);
    const applied = await appliedMigrations(client);
    const migrations = await migrationsIn(directory);
    await requireNoNewer(client, applied, migrations);
    const pending = migrations.filter(({ name, checksum }) => {
      const known = applied.get(name);
      if (known && known !== checksum)
        throw new StartFault(
          `The migration ${name} was changed after this database got it. Restore the file; put changes into a new migration.`,
        );
      return !known;
    });
    if (pending.length === 0) return [];
    if (applied.size > 0) await upgrade?.backUp();
    await apply(client, pending, upgrade?.version);
    const names = pending.map(({ name }) => name);
    log.info({ migrations: names }, "database migrated");
    return names;
  } finally {
    await client.query("SELECT pg_advisory_unlock($1)", [PRISMA_LOCK]).catch(() => undefined);
  }
}

async function requireNoNewer(
  client: ClientBase,
  applied: Map<string, string>,
  migrations: Migration[],
): Promise<void> {
  const names = migrations.map(({ name }) => name);
  const newer = [...applied.keys()].filter((name) => !names.includes(name));
  if (newer.length === 0) return;
  // The table is missing if the newer version is a development build from before this table.
  const { rows } = await client
    .query<{ version: string }>(`SELECT "version" FROM "Upgrade" ORDER BY "id" DESC LIMIT 1`)
    .catch(() => ({ rows: [] }));
  const needed = rows[0] ? `version ${rows[0].version}` : "the version";
  throw new StartFault(
    `A newer Understudy has used this data, so it needs ${needed} or later, with the migration ${newer.sort().at(-1)}; nothing was changed.`,
  );
}

async function apply(client: ClientBase, migrations: Migration[], version?: string): Promise<void> {
  await client.query("BEGIN");
  let current = "";
  try {
    for (const { name, sql, checksum } of migrations) {
      current = name;
      await client.query(sql);
      await client.query(
        `INSERT INTO "_prisma_migrations" ("id", "checksum", "migration_name", "started_at", "finished_at", "applied_steps_count")
         VALUES ($1, $2, $3, now(), now(), 1)`,
        [randomUUID(), checksum, name],
      );
    }
    if (version) await client.query(`INSERT INTO "Upgrade" ("version") VALUES ($1)`, [version]);
    await client.query("COMMIT");
  } catch (cause) {
    await client.query("ROLLBACK").catch(() => undefined);
    throw new Error(
      `The migration ${current} failed and left nothing behind. The previous version of Understudy can still start.`,
      { cause },
    );
  }
}
