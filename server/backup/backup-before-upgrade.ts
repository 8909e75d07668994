import { mkdir, readdir, rm, stat } from "node:fs/promises";
import { join } from "node:path";
import { withConsoleDatabase } from "@/server/backup/console-database";
import { writeBackup } from "@/server/backup/write-backup";
import type { Config } from "@/server/config";
import type { Log } from "@/server/log";
import { StartFault } from "@/server/start/start-fault";

const KEPT = 3;
const name = /^before-.+-\d{8}T\d{9}Z(\.\d+\.partial)?$/;

/** In the data directory. */
export const UPGRADE_BACKUPS = "upgrade-backups";

/**
 * Backs up the console that is starting, before a new version changes its database. Keeps the newest backups. Returns the file.
 * @throws StartFault if it cannot be written: then the upgrade must not begin
 */
export async function backUpBeforeUpgrade(
  source: Pick<Config, "dataDir" | "databaseUrl" | "secretsKeyFile">,
  version: string,
  log: Log,
): Promise<string> {
  const folder = join(source.dataDir, UPGRADE_BACKUPS);
  const file = join(folder, `before-${version}-${new Date().toISOString().replace(/[-:.]/g, "")}`);
  log.info({ file }, "backing up before the upgrade");
  try {
    await mkdir(folder, { recursive: true, mode: 0o700 });
    await removePartial(folder);
    const { signal } = new AbortController();
    const bytes = await withConsoleDatabase(source, log, (client) =>
      writeBackup(file, { passphrase: null, version }, source, client, signal),
    );
    log.info({ file, bytes }, "backed up before the upgrade");
  } catch (cause) {
    throw new StartFault(
      `The upgrade did not begin, because the backup before it failed: ${cause instanceof Error ? cause.message : cause}`,
      { canPass: true, cause },
    );
  }
  await removeOld(folder).catch((error) => log.warn({ error }, "old backups could not be deleted"));
  return file;
}

/** The data directory belongs to this process alone, so these are from killed ones. */
async function removePartial(folder: string): Promise<void> {
  for (const each of await readdir(folder))
    if (name.exec(each)?.[1]) await rm(join(folder, each), { force: true });
}

async function removeOld(folder: string): Promise<void> {
  const files = (await readdir(folder)).filter((each) => name.test(each)).map((each) => join(folder, each));
  const dated = await Promise.all(files.map(async (file) => ({ file, at: (await stat(file)).mtimeMs })));
  for (const { file } of dated.sort((a, b) => b.at - a.at).slice(KEPT)) await rm(file, { force: true });
}
