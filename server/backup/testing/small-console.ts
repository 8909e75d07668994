import { chmod, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { openDatabase } from "@/server/database/database";
import { openCertificateAuthority } from "@/server/identity/certificate-authority";
import { keptSecret } from "@/server/identity/kept-secret";
import { openSecretsKey } from "@/server/identity/secrets-key";
import { createLog } from "@/server/log";
import { claimDataDirectory } from "@/server/start/data-directory";
import { copyMigratedDatabase } from "@/server/testing/migrated-database";

export const log = createLog("silent");
export const migrations = "prisma/migrations";

/** Settings of a console that keeps everything in one directory. */
export const consoleIn = (dataDir: string) => ({
  dataDir,
  databaseUrl: null,
  secretsKeyFile: join(dataDir, "secrets-key"),
});

export async function temporaryFolder(): Promise<{ folder: string; remove(): Promise<void> }> {
  const folder = await mkdtemp(join(tmpdir(), "understudy-backup-"));
  await chmod(folder, 0o711); // Postgres runs as another user and needs to enter it.
  return { folder, remove: () => rm(folder, { recursive: true, force: true }) };
}

/** Data of a new console: an empty database, keys and certificates. Its database runs until `stop`. */
export async function startSmallConsole(dataDir: string, settings = consoleIn(dataDir)) {
  const release = await claimDataDirectory(dataDir);
  if (!settings.databaseUrl) await copyMigratedDatabase(dataDir);
  const database = await openDatabase(settings, migrations, log);
  await keptSecret(join(dataDir, "session-key"), 32);
  await openCertificateAuthority(dataDir, ["127.0.0.1"], await openSecretsKey(settings), log);
  const stop = async () => {
    await database.close();
    await release();
  };
  return { database, stop };
}
