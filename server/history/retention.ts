import { DAY_MS, HOUR_MS } from "@/common/time-units";
import type { Database } from "@/server/database/database";
import type { Log } from "@/server/log";

const EVERY_MS = HOUR_MS;

export interface Keeping {
  /** States are deleted after this many days. */
  days: number;
  /** Limit for all clusters together, in MB of JSON. Above it, the largest histories lose their oldest states. */
  megabytes: number;
}

/** Deletes whole spans until both limits are met. Returns their number. */
export async function giveUpOldStates(database: Database, keeping: Keeping, now: number): Promise<number> {
  const { prisma } = database;
  const oldest = new Date(now - keeping.days * DAY_MS);
  const { count } = await prisma.stateSpan.deleteMany({ where: { until: { lt: oldest } } });
  // All clusters fill the space evenly, each from its newest span back. The newest always stays: it is open.
  const bytes = keeping.megabytes * 1_000_000;
  return (
    count +
    (await prisma.$executeRaw`
      DELETE FROM "StateSpan" WHERE "id" IN (
        SELECT "id" FROM (
          SELECT "id", "age", sum("bytes") OVER (ORDER BY "own", "age", "id" DESC) AS "total" FROM (
            SELECT "id", "bytes", sum("bytes") OVER "newestFirst" AS "own", row_number() OVER "newestFirst" AS "age"
            FROM "StateSpan"
            WINDOW "newestFirst" AS (PARTITION BY "clusterId" ORDER BY "until" DESC, "id" DESC)) AS "ofCluster"
          ) AS "counted"
        WHERE "total" > ${bytes} AND "age" > 1)`)
  );
}

/** Deletes a feature's records from before an instant. */
export type DeleteOld = (database: Database, before: Date) => Promise<void>;

/** Deletes old states and old records of features every hour, until the returned function is called. */
export function keepRetention(
  database: Database,
  keeping: Keeping,
  features: readonly DeleteOld[],
  log: Log,
): () => void {
  const run = async () => {
    if (database.state === "down") return;
    const now = Date.now();
    const count = await giveUpOldStates(database, keeping, now);
    for (const deleteOld of features) await deleteOld(database, new Date(now - keeping.days * DAY_MS));
    if (count > 0) log.info({ count }, "old cluster states given up");
  };
  const tried = () => {
    run().catch((error) => log.warn({ error }, "old cluster states could not be given up"));
  };
  const timer = setInterval(tried, EVERY_MS);
  tried();
  return () => clearInterval(timer);
}
