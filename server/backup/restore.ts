import { stat } from "node:fs/promises";
import { dirname, join } from "node:path";
import type pg from "pg";
import { readArchive, readWhole } from "@/server/backup/archive";
import { connect, startDatabase } from "@/server/backup/console-database";
import { tableOf, tablesOf } from "@/server/backup/dump-database";
import { interruptible } from "@/server/backup/interruptible";
import { writeKeptFile } from "@/server/backup/kept-files";
import { loadDatabase, type StoreRows } from "@/server/backup/load-database";
import { MANIFEST, type Manifest, readManifest } from "@/server/backup/manifest";
import { Refusal } from "@/server/backup/refusal";
import { noteRestore } from "@/server/backup/restored-at";
import { holdsData, moveData, removeData } from "@/server/backup/target";
import type { Config } from "@/server/config";
import { type Migration, migrationsIn } from "@/server/database/migrations";
import { authorityIsSealed, SealedCertificates } from "@/server/identity/sealed-certificates";
import { openSecretsKey } from "@/server/identity/secrets-key";
import type { Log } from "@/server/log";
import type { Ending } from "@/server/shut-down";
import { claimDataDirectory, processUsing } from "@/server/start/data-directory";

type Target = Pick<Config, "dataDir" | "databaseUrl" | "secretsKeyFile">;

export interface Restored {
  createdAt: string;
  /** Where the previous data is now; null: there was none. */
  previous: string | null;
}

/**
 * Restores a backup: checks the whole file, restores it beside the data directory, then renames it into place.
 * @throws Refusal if it cannot be restored here; then nothing was changed
 */
export async function restore(
  file: string,
  options: { passphrase: string | null; replace: boolean; migrations: string },
  target: Target,
  log: Log,
): Promise<Restored> {
  const { dataDir, databaseUrl } = target;
  const isReplaced = await holdsData(dataDir);
  if (isReplaced && !options.replace)
    throw new Refusal(
      `${dataDir} contains data. Set UNDERSTUDY_DATA to a new directory, or use --replace: then the data is kept beside it.`,
    );
  const known = await migrationsIn(options.migrations);
  return interruptible(log, async (endings, interruption) => {
    const { signal } = interruption;
    let release = isReplaced ? await claimDataDirectory(dataDir) : null;
    endings.unshift(["data directory", () => release?.()]);
    const manifest = await checkArchive(file, options.passphrase, known, signal);

    const temporary = `${dataDir}.restoring`;
    const releaseTemporary = await claimTemporary(temporary, log);
    endings.unshift(["temporary data directory", () => removeData(temporary, log)]);
    const databaseEndings: Ending[] = [];
    endings.unshift(["database", () => endInOrder(databaseEndings)]);
    const client = databaseUrl
      ? await connectToEmpty(databaseUrl, databaseEndings)
      : await startDatabase(temporary, databaseEndings, log);
    await loadDatabase(client, manifest, known, async (store) => {
      await unpack(file, options.passphrase, temporary, store, signal);
      await requireSecretsKey(target, temporary);
      await noteRestore(temporary);
      // The embedded database is still a temporary one after its commit.
      if (databaseUrl) interruption.ignore();
    });
    // Postgres gets only a few seconds to end, too few for writing a large database.
    if (!databaseUrl) await client.query("CHECKPOINT");
    await endInOrder(databaseEndings);

    interruption.ignore();
    await releaseTemporary();
    await release?.();
    release = null;
    const previous = isReplaced ? `${dataDir}.replaced-${timestamp()}` : null;
    await switchTo(temporary, dataDir, previous).catch((cause: Error) => {
      const filled = databaseUrl ? " The database contains the restored data: empty it and try again." : "";
      throw new Error(`${dataDir} could not be replaced: ${cause.message}.${filled}`, { cause });
    });
    return { createdAt: manifest.createdAt, previous };
  });
}

const timestamp = () => new Date().toISOString().replace(/[-:]|\.\d+/g, "");

async function endInOrder(endings: Ending[]): Promise<void> {
  for (const [, end] of endings.splice(0)) await end();
}

/** Reads everything once, so that a damaged file is found before anything is made. */
export async function checkArchive(
  file: string,
  passphrase: string | null,
  known: Migration[],
  signal: AbortSignal,
): Promise<Manifest> {
  let manifest: Manifest | null = null;
  for await (const entry of readArchive(file, passphrase)) {
    signal.throwIfAborted();
    if (manifest) continue;
    if (entry.name !== MANIFEST) break;
    manifest = readManifest(await readWhole(entry), file, known);
  }
  if (!manifest) throw new Refusal(`${file} is not a backup of Understudy.`);
  return manifest;
}

/** Replaces what a killed restore left. Returns the release of the claim. */
async function claimTemporary(temporary: string, log: Log): Promise<() => Promise<void>> {
  const pid = await processUsing(temporary);
  if (pid) throw new Refusal(`Another restore (process ${pid}) is running.`);
  await removeData(temporary, log);
  return claimDataDirectory(temporary).catch((cause: NodeJS.ErrnoException) => {
    throw new Refusal(
      `${temporary} cannot be created: ${cause.message}. A restore needs write access to ${dirname(temporary)}.`,
      { cause },
    );
  });
}

async function connectToEmpty(databaseUrl: string, endings: Ending[]): Promise<pg.Client> {
  const client = await connect({ connectionString: databaseUrl }, 10, endings);
  const tables = Object.keys(await tablesOf(client));
  if (tables.length > 0)
    throw new Refusal(
      `The database ${client.database} contains tables already. Create an empty one and set DATABASE_URL to it, for this command and for the console.`,
    );
  return client;
}

async function unpack(
  file: string,
  passphrase: string | null,
  dataDir: string,
  store: StoreRows,
  signal: AbortSignal,
): Promise<void> {
  for await (const entry of readArchive(file, passphrase)) {
    signal.throwIfAborted();
    const table = tableOf(entry);
    if (table) await store(table, entry.body);
    else if (entry.name !== MANIFEST) await writeKeptFile(dataDir, entry);
  }
}

/** The restored console would not start without the key that its certificates are sealed with. */
async function requireSecretsKey({ dataDir, secretsKeyFile }: Target, restored: string): Promise<void> {
  if (!(await authorityIsSealed(restored))) return;
  const isInside = secretsKeyFile === join(dataDir, "secrets-key");
  const file = isInside ? join(restored, "secrets-key") : secretsKeyFile;
  try {
    await stat(file);
    const key = await openSecretsKey({ dataDir: restored, secretsKeyFile: file });
    await (await SealedCertificates.open(restored, key)).read("authority");
  } catch (cause) {
    throw new Refusal(
      isInside
        ? "The backup does not contain the console's secrets-key, because it was kept elsewhere. Set UNDERSTUDY_SECRETS_KEY_FILE to it, for this command and for the console."
        : `${secretsKeyFile} is not the secrets-key of the console that was backed up, or cannot be read. Set UNDERSTUDY_SECRETS_KEY_FILE to that key, or unset it if the backup contains the key.`,
      { cause },
    );
  }
}

async function switchTo(restored: string, dataDir: string, previous: string | null): Promise<void> {
  if (previous) await moveData(dataDir, previous);
  try {
    await moveData(restored, dataDir);
  } catch (thrown) {
    if (previous) await moveData(previous, dataDir);
    throw thrown;
  }
}
