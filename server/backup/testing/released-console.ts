import { readFile } from "node:fs/promises";
import { join } from "node:path";
import type { ClientBase } from "pg";
import { rowsOf, tablesOf } from "@/released/database-dump";
import { releasedData, withPostgres } from "@/released/snapshot";
import { keptFiles } from "@/server/backup/kept-files";
import { temporaryFolder } from "@/server/backup/testing/small-console";

/** The data of a released console, and a folder for backups and restored consoles. */
export async function releasedConsole() {
  const data = await releasedData("5fe097d");
  const { folder, remove } = await temporaryFolder();
  return {
    dataDir: data.dataDir,
    folder,
    remove: () => Promise.all([data.remove(), remove()]).then(() => {}),
  };
}

/** Every row of every table, and every sequence. */
export async function databaseContents(client: ClientBase): Promise<Record<string, string>> {
  const contents: Record<string, string> = {};
  for (const table of await tablesOf(client)) contents[table] = (await rowsOf(client, table)).rows;
  const { rows } = await client.query("SELECT sequencename, last_value FROM pg_sequences ORDER BY 1");
  return { ...contents, sequences: JSON.stringify(rows) };
}

/** The same and every kept file, of a console that does not run. */
export async function consoleContents(dataDir: string): Promise<Record<string, string>> {
  const contents = await withPostgres(dataDir, databaseContents);
  for (const file of keptFiles)
    contents[file] = await readFile(join(dataDir, file), "utf8").catch(() => "missing");
  return contents;
}
