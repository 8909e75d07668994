import { PrismaPg } from "@prisma/adapter-pg";
import pg from "pg";
import { problemError } from "@/protocol/phrase";
import type { ProblemError } from "@/protocol/problem";
import type { Config } from "@/server/config";
import { connectionFault } from "@/server/database/connection-fault";
import { ConnectionWatch } from "@/server/database/connection-watch";
import { EmbeddedPostgres } from "@/server/database/embedded-postgres";
import { PrismaClient } from "@/server/database/generated/client";
import { migrate, type Upgrade } from "@/server/database/migrations";
import { SlowGrowingPool } from "@/server/database/slow-growing-pool";
import type { Log } from "@/server/log";
import { StartFault } from "@/server/start/start-fault";

/**
 * The database as the rest of the console uses it. While it is down, `prisma` rejects; ask {@link Database.require}
 * first where a person waits for the answer.
 */
export interface Database {
  readonly prisma: PrismaClient;
  readonly state: "up" | "down";
  /** Called at each change between up and down. */
  onState(listener: (state: "up" | "down") => void): void;
  /** @throws ProblemError `database.down` */
  require(): void;
  /** Refuses changes with this error until the returned function is called, so that a copy of the data stays complete. */
  freeze(refusal: ProblemError): () => void;
  /** Call it before a change is accepted from a person or an agent. @throws the refusal of `freeze` */
  requireUnfrozen(): void;
  /** Process of the embedded Postgres; undefined with DATABASE_URL. For tests that kill it. */
  readonly postgresPid: number | undefined;
  close(): Promise<void>;
}

/** Starts Postgres (unless DATABASE_URL names one), waits until it answers, migrates it. */
export async function openDatabase(
  config: Pick<Config, "dataDir" | "databaseUrl">,
  migrationsDir: string,
  log: Log,
  upgrade?: Upgrade,
): Promise<Database> {
  const embedded = config.databaseUrl ? null : await EmbeddedPostgres.start(config.dataDir, log);
  const connection: pg.PoolConfig = {
    ...(embedded ? embedded.connection : { connectionString: config.databaseUrl ?? "" }),
    connectionTimeoutMillis: 3000,
    application_name: "understudy",
  };
  const watch = new ConnectionWatch(connection, log);
  try {
    await watch.firstConnection();
    const client = new pg.Client(connection);
    await client.connect();
    try {
      await migrate(client, migrationsDir, log, upgrade);
    } finally {
      await client.end();
    }
  } catch (thrown) {
    await watch.close();
    await embedded?.stop();
    const fault = connectionFault(thrown, new pg.Client(connection));
    throw fault ? new StartFault(fault, { cause: thrown }) : thrown;
  }
  const prisma = new PrismaClient({
    adapter: new PrismaPg(new SlowGrowingPool({ ...connection, max: 10 }), {
      disposeExternalPool: true,
      onPoolError: (error) => log.debug({ error }),
    }),
    // Prisma's own 5 s are too short for a large cluster's definition on a busy machine.
    transactionOptions: { maxWait: 15_000, timeout: 60_000 },
  });
  let frozen: ProblemError | null = null;
  return {
    prisma,
    get state() {
      return watch.state;
    },
    onState: (listener) => watch.onState(listener),
    require() {
      if (watch.state === "up") return;
      throw problemError({ code: "database.down" });
    },
    freeze(refusal) {
      frozen = refusal;
      return () => {
        frozen = null;
      };
    },
    requireUnfrozen() {
      if (frozen) throw frozen;
    },
    get postgresPid() {
      return embedded?.pid;
    },
    async close() {
      await watch.close();
      await prisma.$disconnect();
      await embedded?.stop();
    },
  };
}
