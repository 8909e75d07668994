import type { ClusterState } from "@/protocol/console-state";
import { patchBetween, type StatePatch } from "@/protocol/state-patch";
import type { Database } from "@/server/database/database";
import type { Prisma } from "@/server/database/generated/client";
import type { Log } from "@/server/log";

/** How often it is noted that the console still watches: at most this much of the time before a crash is lost. */
const TICK_MS = 5000;
/** A longer pause between ticks means that the machine slept: nobody watched. */
const ASLEEP_MS = 3 * TICK_MS;
/** A new whole state after so many changes or so long: what must be read for one moment, and given up at once. */
const CHANGES_PER_SPAN = 200;
const SPAN_MS = 24 * 3600_000;
/** More observations waiting for the database than this are a gap. */
const WAITING = 1000;
/** Each write touches every open span, so changes are collected for longer where there are many. */
const COLLECT_MS_PER_CLUSTER = 2;

interface OpenSpan {
  id: number;
  begin: number;
  changes: number;
  state: ClusterState;
}
interface Observation {
  at: number;
  clusters: Record<string, ClusterState>;
}
type Change = { spanId: number; at: Date; delta: StatePatch };

/**
 * Keeps the clusters' states over time. Observing takes no time and never fails; writing happens behind it. What
 * cannot be written in time is not written later either: it stays a gap, and the next span begins when the
 * database takes it.
 */
export class StateRecorder {
  #open = new Map<string, OpenSpan>();
  #waiting: Observation[] = [];
  #seen: Record<string, ClusterState> = {};
  #writing: Promise<void> = Promise.resolve();
  /** Grows with each gap: what was being written before it must not be continued. */
  #watch = 0;
  #ticked = Date.now();
  readonly #timer: NodeJS.Timeout;
  #collecting: NodeJS.Timeout | undefined;

  constructor(
    private readonly database: Database,
    private readonly log: Log,
    private readonly now: () => number = Date.now,
  ) {
    this.#ticked = now();
    database.onState((state) => {
      if (state === "down") this.#gap();
      else void this.write();
    });
    this.#timer = setInterval(() => void this.write(), TICK_MS);
  }

  /** Takes note of the states as they are now. */
  observe(clusters: Record<string, ClusterState>): void {
    if (clusters === this.#seen) return;
    this.#seen = clusters;
    if (this.#waiting.length >= WAITING) this.#gap();
    this.#waiting.push({ at: this.now(), clusters });
    if (this.#waiting.length === 1)
      this.#collecting = setTimeout(() => void this.write(), this.#open.size * COLLECT_MS_PER_CLUSTER);
  }

  /** Writes what waits and that the clusters are watched until now. Resolves when done or given up; never rejects. */
  write(): Promise<void> {
    clearTimeout(this.#collecting);
    this.#writing = this.#writing.then(() => this.#writeNow());
    return this.#writing;
  }

  async close(): Promise<void> {
    clearInterval(this.#timer);
    if (this.database.state === "up") await this.write();
  }

  #gap(): void {
    this.#watch += 1;
    this.#open = new Map();
    this.#waiting = [];
  }

  async #writeNow(): Promise<void> {
    const now = this.now();
    if (Math.abs(now - this.#ticked) > ASLEEP_MS) this.#gap();
    this.#ticked = now;
    if (this.database.state === "down") return this.#gap();
    const observations = [...this.#waiting.splice(0), { at: now, clusters: this.#seen }];
    const watch = this.#watch;
    // Worked on a copy, which becomes the truth when the database has it.
    const open = new Map(this.#open);
    try {
      await this.database.prisma.$transaction(async (rows) => {
        const changes: Change[] = [];
        for (const observation of observations) changes.push(...(await advance(rows, open, observation)));
        if (changes.length > 0) await insertChanges(rows, changes);
        await extendSpans(rows, [...open.values()], now);
      });
      if (watch === this.#watch) this.#open = open;
    } catch (error) {
      this.log.warn({ error }, "the clusters' states could not be recorded; their history has a gap");
      this.#gap();
    }
  }
}

/** Brings `open` up to one observation. Writes new spans, and returns the changes of the others. */
async function advance(
  rows: Prisma.TransactionClient,
  open: Map<string, OpenSpan>,
  { at, clusters }: Observation,
): Promise<Change[]> {
  const changes: Change[] = [];
  for (const id of open.keys()) if (!Object.hasOwn(clusters, id)) open.delete(id);
  for (const [clusterId, state] of Object.entries(clusters)) {
    const span = open.get(clusterId);
    if (!span || at - span.begin > SPAN_MS || span.changes >= CHANGES_PER_SPAN) {
      if (span) await rows.stateSpan.update({ where: { id: span.id }, data: { until: new Date(at) } });
      const begun = { clusterId, begin: new Date(at), until: new Date(at) };
      const bytes = JSON.stringify(state).length;
      const { id } = await rows.stateSpan.create({ data: { ...begun, state, bytes }, select: { id: true } });
      open.set(clusterId, { id, begin: at, changes: 0, state });
    } else if (span.state !== state) {
      // heardAt moves with each pulse and says nothing of the cluster.
      const delta = patchBetween({ ...span.state, heardAt: state.heardAt }, state);
      if (delta) changes.push({ spanId: span.id, at: new Date(at), delta });
      open.set(clusterId, { ...span, state, changes: span.changes + (delta ? 1 : 0) });
    }
  }
  return changes;
}

/** In SQL, because Prisma is slow with a list of hundreds of ids. */
const extendSpans = (rows: Prisma.TransactionClient, spans: OpenSpan[], until: number) => rows.$executeRaw`
  UPDATE "StateSpan" SET "until" = ${new Date(until).toISOString()}::text::timestamptz
  WHERE "id" = ANY(${`{${spans.map(({ id }) => id).join()}}`}::text::int[])`;

/** Also adds their sizes to their spans. */
const insertChanges = (rows: Prisma.TransactionClient, changes: Change[]) => rows.$executeRaw`
  WITH given AS (
    SELECT * FROM json_to_recordset(${JSON.stringify(changes)}::text::json) AS ("spanId" int, "at" timestamptz, "delta" json)
  ), added AS (
    INSERT INTO "StateChange" ("spanId", "at", "delta") SELECT "spanId", "at", "delta"::jsonb FROM given
  )
  UPDATE "StateSpan" SET "bytes" = "bytes" + grown.size
  FROM (SELECT "spanId", sum(length("delta"::text)) AS size FROM given GROUP BY "spanId") grown
  WHERE "id" = grown."spanId"`;
