import { stat } from "node:fs/promises";
import { join } from "node:path";
import { findNpmPostgres } from "@/server/database/npm-postgres";
import { programFolder } from "@/server/program-folder";
import { StartFault } from "@/server/start/start-fault";

/** Data of an earlier major version is migrated at the start (server/backup/upgrade-postgres.ts). */
export const POSTGRES_MAJOR = 18;

/** Home of the system user "understudy", which Postgres runs as when the console is started by root. */
export const SYSTEM_HOME = "/var/lib/understudy";

export interface PostgresPrograms {
  /** Holds `bin`. */
  folder: string;
  version: string;
}

/** Where `npm run build` installs conda-forge's build. Root's copy must be in a directory that the system user can enter. */
export const condaForgeFolder = join(
  process.getuid?.() === 0 ? SYSTEM_HOME : join(programFolder, "dist"),
  `postgres-${POSTGRES_MAJOR}`,
);

/**
 * Prefers Debian's build, then conda-forge's, then the one from npm, which is a third party's repackaging.
 * @throws StartFault if there is none
 */
export async function findPostgres(): Promise<PostgresPrograms> {
  const found = (await fromDebian()) ?? (await fromCondaForge()) ?? (await findNpmPostgres());
  if (found) return found;
  throw new StartFault(
    `There is no Postgres ${POSTGRES_MAJOR} on this machine. Install Debian's package postgresql-${POSTGRES_MAJOR}, or set DATABASE_URL to a database of your own.`,
  );
}

export const fromDebian = () => programsIn(`/usr/lib/postgresql/${POSTGRES_MAJOR}`);
export const fromCondaForge = () => programsIn(condaForgeFolder);

async function programsIn(folder: string): Promise<PostgresPrograms | null> {
  const isThere = await stat(join(folder, "bin", "postgres")).catch(() => null);
  return isThere ? { folder, version: String(POSTGRES_MAJOR) } : null;
}
