import type { AgentEvent } from "@/protocol/event";
import type { TimedEvent } from "@/server/clusters/outage";
import type { Database } from "@/server/database/database";
import { Prisma } from "@/server/database/generated/client";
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
    return this.#commits.add(
      events.map(({ clockOffsetMs, ...event }) => ({
        ...event,
        ...from,
        at: new Date(event.at),
        occurredAt: new Date(Math.max(0, Math.round(event.at - (clockOffsetMs ?? offsetMs)))),
        storedAt: new Date(),
      })),
    );
  }

  /** In SQL, because Prisma takes longer to prepare a row than Postgres to store it. */
  async #insert(rows: object[]): Promise<number> {
    this.database.require();
    this.database.requireUnfrozen();
    const columns = Prisma.sql`"serverId", "clusterId", "reporter", "boot", "sequence", "at", "occurredAt", "storedAt",
      "kind", "node", "resource", "durationMs", "params", "text"`;
    const [inserted] = await this.database.prisma.$queryRaw<{ id: number | null }[]>`
      WITH added AS (
        INSERT INTO "Event" (${columns})
        SELECT ${columns} FROM json_populate_recordset(NULL::"Event", ${JSON.stringify(rows)}::text::json)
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
      ...{ kind, node, resource, durationMs },
      at: occurredAt.getTime(),
    }));
  }
}
