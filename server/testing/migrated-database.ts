import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { chmod, mkdir, mkdtemp, readdir, readFile, rename, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { openDatabase } from "@/server/database/database";
import { databaseFolder } from "@/server/database/postgres-place";
import { findPostgres } from "@/server/database/postgres-programs";
import { createLog } from "@/server/log";

const run = promisify(execFile);
const MIGRATIONS = "prisma/migrations";
let template: Promise<string> | undefined;

/** Gives a data directory without a database an empty, migrated one. The copy is much faster than initdb and the migrations. */
export async function copyMigratedDatabase(dataDir: string): Promise<void> {
  const home = await databaseFolder(dataDir);
  if (existsSync(home)) return;
  template ??= findOrMakeTemplate();
  await mkdir(home, { mode: 0o700 });
  await run("cp", ["--archive", await template, join(home, "db")]);
}

async function findOrMakeTemplate(): Promise<string> {
  const hash = createHash("sha256").update(JSON.stringify([await findPostgres(), process.getuid?.()]));
  for (const name of (await readdir(MIGRATIONS, { recursive: true })).sort())
    if (name.endsWith(".sql")) hash.update(name).update(await readFile(join(MIGRATIONS, name)));
  const cache = "node_modules/.cache/migrated-database";
  const folder = join(cache, hash.digest("hex").slice(0, 12));
  if (existsSync(folder)) return folder;
  const dataDir = await mkdtemp(join(tmpdir(), "understudy-test-"));
  await chmod(dataDir, 0o711); // Postgres runs as a user of its own and has to pass through
  await (await openDatabase({ dataDir, databaseUrl: null }, MIGRATIONS, createLog("silent"))).close();
  await mkdir(cache, { recursive: true });
  const made = `${folder}.${process.pid}`;
  await run("mv", [join(await databaseFolder(dataDir), "db"), made]);
  // Another test file may have been faster.
  await rename(made, folder).catch(() => rm(made, { recursive: true }));
  await rm(dataDir, { recursive: true });
  return folder;
}
