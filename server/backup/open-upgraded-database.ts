import { join } from "node:path";
import { backUpBeforeUpgrade } from "@/server/backup/backup-before-upgrade";
import { upgradePostgres } from "@/server/backup/upgrade-postgres";
import type { Config } from "@/server/config";
import { type Database, openDatabase } from "@/server/database/database";
import type { Log } from "@/server/log";

/** Opens the database. Data of an older version is backed up and migrated first. */
export async function openUpgradedDatabase(
  config: Config,
  { root, version }: { root: string; version: string },
  log: Log,
): Promise<Database> {
  const migrations = join(root, "prisma/migrations");
  await upgradePostgres(config, { migrations, version }, log);
  return openDatabase(config, migrations, log, {
    version,
    backUp: () => backUpBeforeUpgrade(config, version, log),
  });
}
