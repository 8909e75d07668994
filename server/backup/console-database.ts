import { stat } from "node:fs/promises";
import { join } from "node:path";
import pg from "pg";
import { poll } from "@/common/poll";
import { Refusal } from "@/server/backup/refusal";
import type { Config } from "@/server/config";
import { connectionFault } from "@/server/database/connection-fault";
import { EmbeddedPostgres } from "@/server/database/embedded-postgres";
import { databaseFolder } from "@/server/database/postgres-place";
import type { Log } from "@/server/log";
import { type Ending, endAll } from "@/server/shut-down";
import { claimDataDirectory, processUsing } from "@/server/start/data-directory";

type Source = Pick<Config, "dataDir" | "databaseUrl">;
/** How to reach a database, and how many seconds it may take to answer. */
interface Found {
  connection: pg.ClientConfig;
  seconds: number;
}

export async function openConsoleDatabase(source: Source, endings: Ending[], log: Log): Promise<pg.Client> {
  const { connection, seconds } = await findConsoleDatabase(source, endings, log);
  return connect(connection, seconds, endings);
}

/** Starts the embedded database if no console runs, and ends it with `endings`. */
export async function findConsoleDatabase(
  { dataDir, databaseUrl }: Source,
  endings: Ending[],
  log: Log,
): Promise<Found> {
  if (databaseUrl) return { connection: { connectionString: databaseUrl }, seconds: 10 };
  const made = await stat(join(await databaseFolder(dataDir), "db/PG_VERSION")).catch(() => null);
  if (!made)
    throw new Refusal(
      `There is no database in ${dataDir}. If the console uses DATABASE_URL, set it for this command too.`,
    );
  if (await processUsing(dataDir))
    return { connection: await EmbeddedPostgres.runningConnection(dataDir), seconds: 10 };
  endings.unshift(["data directory", await claimDataDirectory(dataDir)]);
  return startEmbedded(dataDir, endings, log);
}

/** Gives `work` a connection to the console's database, and ends it. */
export async function withConsoleDatabase<T>(
  source: Source,
  log: Log,
  work: (client: pg.Client) => Promise<T>,
): Promise<T> {
  const endings: Ending[] = [];
  try {
    return await work(await openConsoleDatabase(source, endings, log));
  } finally {
    await endAll(endings, log);
  }
}

/** Starts the embedded Postgres on a data directory that this process has claimed. */
export async function startDatabase(dataDir: string, endings: Ending[], log: Log): Promise<pg.Client> {
  const { connection, seconds } = await startEmbedded(dataDir, endings, log);
  return connect(connection, seconds, endings);
}

async function startEmbedded(dataDir: string, endings: Ending[], log: Log): Promise<Found> {
  const postgres = await EmbeddedPostgres.start(dataDir, log);
  endings.unshift(["database", () => postgres.stop()]);
  return { connection: postgres.connection, seconds: 60 };
}

export async function connect(
  connection: pg.ClientConfig,
  seconds: number,
  endings: Ending[],
): Promise<pg.Client> {
  let failure: unknown;
  const connect = async () => {
    const client = new pg.Client({
      ...connection,
      connectionTimeoutMillis: 5000,
      application_name: "understudy backup",
    });
    // A lost connection also rejects the query that waits for it.
    client.on("error", () => undefined);
    try {
      await client.connect();
      endings.unshift(["connection", () => client.end()]);
      return client;
    } catch (cause) {
      client.end().catch(() => undefined);
      const fault = connectionFault(cause, client);
      if (fault) throw new Refusal(fault);
      failure = cause;
      return false;
    }
  };
  const client = await poll(connect, { withinMs: seconds * 1000, everyMs: 50 });
  if (client) return client;
  throw new Refusal(
    `The database does not answer: ${failure instanceof Error ? failure.message : failure}. If the console uses DATABASE_URL, set it for this command too.`,
  );
}
