import { mkdir, readFile, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { ifMissing } from "@/common/if-missing";
import { type Entry, readWhole, type StoredEntry } from "@/server/backup/archive";
import { Refusal } from "@/server/backup/refusal";
import type { Config } from "@/server/config";

const SECRETS_KEY = "secrets-key";

/** What a backup contains of the data directory besides the database. */
export const keptFiles = [
  "audit-head",
  "audit-key",
  "certificates/authority.json",
  "certificates/console.json",
  "first-sign-in.txt",
  SECRETS_KEY,
  "session-key",
];

/** The secrets' key only if it is in the data directory: whoever keeps it elsewhere wants it apart from backups too. */
export async function readKeptFiles({
  dataDir,
  secretsKeyFile,
}: Pick<Config, "dataDir" | "secretsKeyFile">): Promise<Entry[]> {
  const entries: Entry[] = [];
  for (const name of keptFiles) {
    if (name === SECRETS_KEY && secretsKeyFile !== join(dataDir, SECRETS_KEY)) continue;
    const data = await readFile(join(dataDir, name)).catch(ifMissing(null));
    if (data) entries.push({ name: `data/${name}`, data });
  }
  return entries;
}

/** @throws Refusal for a name that is in no backup, or a file that is too large */
export async function writeKeptFile(dataDir: string, entry: StoredEntry): Promise<void> {
  const { name } = entry;
  const kept = keptFiles.find((each) => name === `data/${each}`);
  if (!kept) throw new Refusal(`The backup contains ${name}, which is not part of a console's data.`);
  const file = join(dataDir, kept);
  await mkdir(dirname(file), { recursive: true, mode: 0o700 });
  await writeFile(file, await readWhole(entry), { mode: 0o600, flag: "wx", flush: true });
}
