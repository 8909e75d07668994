import { inDatabase } from "@/lab/stand/console-database";

/** How many of these clusters have recorded states for all of a time. */
export const clustersWithoutGap = (
  dataDir: string,
  ids: string[],
  from: number,
  to: number,
): Promise<number> =>
  inDatabase(dataDir, async (client) => {
    const statement = `
      SELECT "clusterId" FROM "StateSpan" WHERE "clusterId" = ANY($1) AND "until" > $2 AND "begin" < $3
      GROUP BY "clusterId" HAVING sum(least("until", $3) - greatest("begin", $2)) >= $3::timestamptz - $2::timestamptz`;
    return (await client.query(statement, [ids, new Date(from), new Date(to)])).rows.length;
  });
