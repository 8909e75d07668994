import { rm } from "node:fs/promises";
import { join } from "node:path";
import pg from "pg";
import { readArchive } from "@/server/backup/archive";
import { backUpBeforeUpgrade } from "@/server/backup/backup-before-upgrade";
import { connect } from "@/server/backup/console-database";
import { tableOf, tablesOf } from "@/server/backup/dump-database";
import { loadDatabase } from "@/server/backup/load-database";
import { checkArchive } from "@/server/backup/restore";
import type { Config } from "@/server/config";
import { majorOf, nextDatabase, switchToNext } from "@/server/database/database-folders";
import { EmbeddedPostgres } from "@/server/database/embedded-postgres";
import { earlierBinaries } from "@/server/database/kept-programs";
import { migrate, migrationsIn } from "@/server/database/migrations";
import { endOrphanedPostgres } from "@/server/database/orphaned-postgres";
import { databaseFolder, type PostgresPlace, preparePostgresPlace } from "@/server/database/postgres-place";
import { POSTGRES_MAJOR } from "@/server/database/postgres-programs";
import type { Log } from "@/server/log";
import { type Ending, endAll } from "@/server/shut-down";
import { StartFault } from "@/server/start/start-fault";

/**
 * Migrates the embedded database if an earlier major version of Postgres made it: the old programs write a backup, and the new
 * ones load it beside the old database. The caller has claimed the data directory.
 * @throws StartFault; then the old database is still in its place
 */
export async function upgradePostgres(
  source: Pick<Config, "dataDir" | "databaseUrl" | "secretsKeyFile">,
  { migrations, version }: { migrations: string; version: string },
  log: Log,
): Promise<void> {
  if (source.databaseUrl) return;
  const old = join(await databaseFolder(source.dataDir), "db");
  const major = await majorOf(old);
  if (!major || major >= POSTGRES_MAJOR) return;
  const place = await preparePostgresPlace(source.dataDir, log);
  const binaries = await earlierBinaries(place.home, major);
  if (!binaries)
    throw new StartFault(
      `The database in ${old} cannot be migrated to Postgres ${POSTGRES_MAJOR} without the programs of Postgres ${major}. Nothing was changed. Install Debian's package postgresql-${major}, or make a backup with the previous version of the console and restore it with this one.`,
    );
  log.info({ from: major, to: POSTGRES_MAJOR }, "migrating the database to a new Postgres");
  const next = nextDatabase(place.home);
  await discard(next, log);
  try {
    const { rows, backup } = await withPostgres({ ...place, binaries }, old, log, async (client) => ({
      rows: await countRows(client),
      backup: await backUpBeforeUpgrade(source, version, log),
    }));
    await withPostgres(place, next, log, async (client) => {
      await loadBackup(client, backup, migrations);
      const loaded = await countRows(client);
      for (const [table, count] of rows)
        if (loaded.get(table) !== count) throw new Error(`The table ${table} was not copied completely.`);
      // Before the switch, so that the previous version can still start if a migration fails.
      await migrate(client, migrations, log, { version, backUp: async () => backup });
      // Postgres gets only a few seconds to end, too few for writing a large database.
      await client.query("CHECKPOINT");
    });
  } catch (cause) {
    await discard(next, log);
    if (cause instanceof StartFault) throw cause;
    throw new StartFault(
      `The database could not be migrated from Postgres ${major} to ${POSTGRES_MAJOR}, and is unchanged: ${cause instanceof Error ? cause.message : cause}`,
      { cause },
    );
  }
  const kept = await switchToNext(place.home, major);
  log.info({ kept }, "migrated to the new Postgres; the old database is kept and can be deleted");
}

async function discard(dbDir: string, log: Log): Promise<void> {
  await endOrphanedPostgres(dbDir, log);
  await rm(dbDir, { recursive: true, force: true, maxRetries: 10 });
}

/** Runs Postgres on one database until `work` is done. */
export async function withPostgres<T>(
  place: PostgresPlace,
  dbDir: string,
  log: Log,
  work: (client: pg.Client) => Promise<T>,
): Promise<T> {
  const postgres = await EmbeddedPostgres.startIn(place, dbDir, log);
  const endings: Ending[] = [["database", () => postgres.stop()]];
  try {
    return await work(await connect(postgres.connection, 60, endings));
  } finally {
    await endAll(endings, log);
  }
}

async function loadBackup(client: pg.Client, file: string, migrations: string): Promise<void> {
  const known = await migrationsIn(migrations);
  const manifest = await checkArchive(file, null, known, new AbortController().signal);
  await loadDatabase(client, manifest, known, async (store) => {
    for await (const entry of readArchive(file, null)) {
      const table = tableOf(entry);
      if (table) await store(table, entry.body);
    }
  });
}

async function countRows(client: pg.Client): Promise<Map<string, string>> {
  const counts = new Map<string, string>();
  for (const table of Object.keys(await tablesOf(client))) {
    const { rows } = await client.query(`SELECT count(*) FROM public.${pg.escapeIdentifier(table)}`);
    counts.set(table, rows[0].count);
  }
  return counts;
}
