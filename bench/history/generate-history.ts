import { readFile } from "node:fs/promises";
import { join } from "node:path";
import pg from "pg";
import type { ConsoleProcess } from "@/lab/stand/console-process";

/** `count` instants a day for each cluster, oldest first and ending an hour ago. `n` counts back from the newest. */
const perDay = (count: number) => `
  (SELECT c."id" AS "clusterId", n, now() - interval '1 hour' - n * interval '1 day' / ${count} AS "at",
     (SELECT "name" FROM "Group" WHERE "clusterId" = c."id" ORDER BY "position" LIMIT 1) AS "group",
     ARRAY(SELECT "name" FROM "Node" WHERE "clusterId" = c."id" ORDER BY "position") AS "nodes",
     (SELECT "serverId" FROM "Node" WHERE "clusterId" = c."id" ORDER BY "position" LIMIT 1) AS "serverId",
     (SELECT min("name") FROM "Resource" WHERE "clusterId" = c."id") AS "resource"
   FROM "Cluster" c, generate_series(0, ($1::int * ${count}::numeric)::int) n ORDER BY n DESC) AS g`;

const statements = [
  // A failover every fourth day and three restarts every day, among other events. The third node has none, nor the last resource.
  `INSERT INTO "Event" ("serverId", "clusterId", "reporter", "boot", "sequence", "at", "occurredAt", "storedAt", "kind", "node",
     "resource", "params", "text")
   SELECT "serverId", "clusterId", "nodes"[1], 'generated', $1::int * 32 - n, "time", "time", "time", "kind", "node",
     CASE WHEN "kind" LIKE 'resource-%' THEN "resource" END, '{}', "kind"
   FROM ${perDay(32)}, LATERAL (SELECT
     "at" - (n % 8) * (interval '1 s' - interval '1 day' / 32) AS "time",
     "nodes"[1 + (n / 128 + CASE WHEN n % 128 IN (0, 6, 7) THEN 1 ELSE 0 END) % 2] AS "node",
     CASE WHEN n % 128 = 7 THEN 'node-lost' WHEN n % 128 = 6 THEN 'fenced' WHEN n % 128 = 5 THEN 'resource-started'
       WHEN n % 128 = 0 THEN 'node-up' WHEN n % 8 = 2 AND n % 32 > 8 THEN 'resource-stopped'
       WHEN n % 8 = 1 AND n % 32 > 8 THEN 'resource-started' ELSE 'attribute-changed' END AS "kind") AS what`,
  // Scheduled updates every week.
  `INSERT INTO "Operation" ("id", "type", "clusterId", "subject", "requestedBy", "requestedAt", "startedAt", "endedAt", "request",
     "state", "steps")
   SELECT gen_random_uuid(), CASE WHEN n % 35 = 0 THEN 'cluster.update-servers' ELSE 'group.move' END, "clusterId", "group", 'admin',
     "at", "at", "at" + interval '10 min',
     jsonb_build_object('window', jsonb_build_object('from', "ms", 'to', "ms" + 3600000)), 'succeeded', '[]'
   FROM ${perDay(5)}, LATERAL (SELECT (extract(epoch FROM "at") * 1000)::bigint AS "ms") AS time`,
  `INSERT INTO "DefinitionRevision" ("clusterId", "revision", "definition", "author", "reason", "at", "secrets")
   SELECT g."clusterId", $1::int + 1 - n, "definition", 'admin', 'generated', g."at", ''::bytea
   FROM ${perDay(1)} JOIN "DefinitionRevision" r ON r."clusterId" = g."clusterId" AND r."revision" = 1
   ON CONFLICT DO NOTHING`,
  `UPDATE "Cluster" SET "revision" = $1::int + 1`,
  `INSERT INTO "ServiceSpan" ("id", "clusterId", "group", "target", "up", "from", "to")
   SELECT gen_random_uuid(), "clusterId", "group", 'generated', "up",
     "at" - CASE WHEN "up" THEN interval '12 hours' ELSE interval '5 s' END,
     "at" - CASE WHEN "up" THEN interval '5 s' ELSE interval '0 s' END
   FROM ${perDay(2)}, unnest(ARRAY[TRUE, FALSE]) AS "up"`,
  `INSERT INTO "MaintenanceWindow" ("id", "clusterId", "from", "to", "reason", "by", "unmanaged")
   SELECT gen_random_uuid(), "clusterId", "at" - interval '1 hour', "at", '', 'admin', FALSE FROM ${perDay(0.15)}`,
  // Their chain is not valid: only the list is measured.
  `INSERT INTO "AuditEntry" ("id", "at", "user", "address", "action", "clusterId", "subject", "values", "reason", "outcome", "mac")
   SELECT (SELECT max("id") FROM "AuditEntry") + row_number() OVER (), "at", 'admin', '127.0.0.1', 'group.move', "clusterId", "group",
     '{}', '', 'succeeded', '' FROM ${perDay(10)}`,
];

/** Gives every cluster of the console this many days of history, and switches retention off. */
export async function generateHistory({ dataDir }: ConsoleProcess, days: number): Promise<void> {
  // Its fifth line is the folder of the socket.
  const host = (await readFile(join(dataDir, "postgres/db/postmaster.pid"), "utf8")).split("\n")[4];
  const client = new pg.Client({ host, user: "understudy", database: "postgres" });
  await client.connect();
  try {
    await client.query(`INSERT INTO "RetentionLimit" ("kind")
      SELECT unnest(ARRAY['events', 'operations', 'revisions', 'availability'])`);
    for (const statement of statements) await client.query(statement, [days]);
    await client.query("VACUUM ANALYZE");
  } finally {
    await client.end();
  }
}
