import { LATEST_INSTANT } from "@/protocol/agent-limits";
import type { AgentEvent } from "@/protocol/event";
import type { TimedEvent } from "@/server/clusters/outage";
import type { Database } from "@/server/database/database";
import { GroupCommit } from "@/server/database/group-commit";

const RECENT = 2000;

/** The nodes' own records in the database, each stored once by (server, boot, sequence). */
export class EventHistory {
  readonly #commits = new GroupCommit((rows: object[]) => this.#insert(rows));

  constructor(private readonly database: Database) {}

  /**
   * Rejects while the database is down: the agent then keeps them. `offsetMs`: what the server's clock is ahead of
   * the console's as far as that is known, for events that do not say what it was then. Answers the newest event's id.
   */
  async store(
    events: AgentEvent[],
    from: { serverId: string; reporter: string; clusterId: string | null },
    offsetMs: number,
  ): Promise<number> {
    this.database.require();
    const storedAt = Date.now();
    return this.#commits.add(
      events.map((event) => {
        const occurredAt = Math.max(0, Math.round(event.at - (event.clockOffsetMs ?? offsetMs)));
        if (Math.max(event.at, occurredAt) > LATEST_INSTANT)
          throw new Error("an event is dated after the year 9999");
        return { event, from, occurredAt, storedAt };
      }),
    );
  }

  /** In SQL, because Prisma takes longer to prepare a row than Postgres to store it. Instants are in milliseconds. */
  async #insert(rows: object[]): Promise<number> {
    this.database.require();
    this.database.requireUnfrozen();
    const [inserted] = await this.database.prisma.$queryRaw<{ id: number | null }[]>`
      WITH added AS (
        INSERT INTO "Event" ("serverId", "clusterId", "reporter", "boot", "sequence", "kind", "node", "resource",
          "durationMs", "params", "text", "at", "occurredAt", "storedAt")
        SELECT "serverId", "clusterId", "reporter", "boot", "sequence", "kind", "node", "resource", "durationMs", "params", "text",
          to_timestamp("at" / 1000), to_timestamp("occurredAt" / 1000), to_timestamp("storedAt" / 1000)
        FROM json_to_recordset(${JSON.stringify(rows)}::text::json)
            AS given("event" json, "from" json, "occurredAt" float8, "storedAt" float8),
          json_to_record(given."from") AS sender("serverId" uuid, "clusterId" uuid, "reporter" text),
          json_to_record(given."event") AS event("boot" text, "sequence" bigint, "at" float8, "kind" text, "node" text,
            "resource" text, "durationMs" float8, "params" jsonb, "text" text)
        -- A conflict alone would use up an id. A subquery, because a join could reorder the rows.
        WHERE (SELECT TRUE FROM "Event" stored WHERE stored."serverId" = sender."serverId"
          AND stored."sequence" = event."sequence" AND stored."boot" = event."boot") IS NULL
        ON CONFLICT DO NOTHING RETURNING "id"
      ) SELECT max("id") AS "id" FROM added`;
    return inserted?.id ?? this.newestId();
  }

  async newestId(): Promise<number> {
    const newest = await this.database.prisma.event.findFirst({
      orderBy: { id: "desc" },
      select: { id: true },
    });
    return newest?.id ?? 0;
  }

  /** The newest events of a cluster, at the instants they occurred by the console's clock. */
  async recent(clusterId: string): Promise<TimedEvent[]> {
    this.database.require();
    const rows = await this.database.prisma.event.findMany({
      where: { clusterId },
      orderBy: { id: "desc" },
      take: RECENT,
    });
    return rows.map(({ occurredAt, kind, node, resource, durationMs }) => ({
      kind,
      node,
      resource,
      durationMs,
      at: occurredAt.getTime(),
    }));
  }
}
