import { Mutex } from "@/common/mutex";
import { DAY_MS } from "@/common/time-units";
import { Allowance } from "@/protocol/allowance";
import type { ClusterState } from "@/protocol/console-state";
import { patchBetween, type StatePatch } from "@/protocol/state-patch";
import { LogRateLimit } from "@/server/agents/log-rate-limit";
import type { Database } from "@/server/database/database";
import type { Prisma } from "@/server/database/generated/client";
import type { Log } from "@/server/log";

/** How often it is noted that the console still watches: at most this much of the time before a crash is lost. */
const TICK_MS = 5000;
/** A longer pause between ticks means that the machine slept: nobody watched. */
const ASLEEP_MS = 3 * TICK_MS;
/** A new whole state after so many changes, bytes of changes, or so long: what must be read for one moment, and given up at once. */
const CHANGES_PER_SPAN = 200;
const SPAN_BYTES = 5_000_000;
const SPAN_MS = DAY_MS;
/** Bytes of one cluster. Old states are deleted only once an hour, and one cluster must not fill the disk before that. */
const WRITE_RATE = { perSecond: 20_000, burst: 20_000_000 };
const WARN_EVERY_MS = 60_000;
/** More observations waiting for the database than this are a gap. */
const WAITING = 1000;
/** Each write touches every open span, so changes are collected for longer where there are many. */
const COLLECT_MS_PER_CLUSTER = 2;

interface OpenSpan {
  id: number;
  begin: number;
  changes: number;
  /** Of its changes. */
  bytes: number;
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
  readonly #writing = new Mutex();
  /** Grows with each gap: what was being written before it must not be continued. */
  #watch = 0;
  #ticked = Date.now();
  readonly #allowances = new Map<string, Allowance>();
  readonly #warnings = new LogRateLimit(WARN_EVERY_MS);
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
    return this.#writing.run(() => this.#writeNow());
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
    const ids = new Set(this.#open.keys());
    for (const { clusters } of observations) for (const id in clusters) ids.add(id);
    await this.#writeClusters([...ids], observations, this.#watch);
    for (const id of this.#allowances.keys()) if (!ids.has(id)) this.#allowances.delete(id);
  }

  /** A failed group is halved, so that only the cluster that causes the failure gets a gap. */
  async #writeClusters(ids: string[], observations: Observation[], watch: number): Promise<void> {
    const isWatched = () => watch === this.#watch && this.database.state !== "down";
    if (ids.length === 0 || !isWatched()) return;
    // They become the truth when the database has them.
    const open = new Map<string, OpenSpan>();
    try {
      await this.database.prisma.$transaction(async (rows) => {
        const changes: Change[] = [];
        for (const id of ids) {
          const span = await this.#advance(rows, id, observations, changes);
          if (span) open.set(id, span);
        }
        if (changes.length > 0) await insertChanges(rows, changes);
        await extendSpans(rows, [...open.values()], observations.at(-1)?.at ?? 0);
      });
    } catch (error) {
      if (ids.length > 1) {
        const half = Math.ceil(ids.length / 2);
        await this.#writeClusters(ids.slice(0, half), observations, watch);
        return this.#writeClusters(ids.slice(half), observations, watch);
      }
      open.clear();
      this.#warn({ error, cluster: ids[0] }, "a cluster's state could not be recorded");
    }
    if (!isWatched()) return;
    for (const id of ids) {
      const span = open.get(id);
      if (span) this.#open.set(id, span);
      else this.#open.delete(id);
    }
  }

  /** Takes one cluster through the observations. Writes new spans, adds to `changes`, and returns the span that stays open. */
  async #advance(
    rows: Prisma.TransactionClient,
    clusterId: string,
    observations: Observation[],
    changes: Change[],
  ): Promise<OpenSpan | undefined> {
    const allowance = this.#allowances.get(clusterId) ?? new Allowance(WRITE_RATE, this.now);
    this.#allowances.set(clusterId, allowance);
    let span = this.#open.get(clusterId);
    for (const { at, clusters } of observations) {
      const state = clusters[clusterId];
      const isFull =
        span && (at - span.begin > SPAN_MS || span.changes >= CHANGES_PER_SPAN || span.bytes > SPAN_BYTES);
      if (span && span.state === state && !isFull) continue;
      const isOverRate = allowance.waitMs > 0;
      if (isOverRate) this.#warn({ cluster: clusterId }, "a cluster's state changes too much to be recorded");
      if (span && (isFull || isOverRate || !state)) {
        await rows.stateSpan.update({ where: { id: span.id }, data: { until: new Date(at) } });
        span = undefined;
      }
      if (!state || isOverRate) continue;
      // heardAt moves with each pulse and says nothing of the cluster.
      const delta = span && patchBetween({ ...span.state, heardAt: state.heardAt }, state);
      const bytes = delta === null ? 0 : JSON.stringify(delta ?? state).length;
      allowance.spend(bytes);
      if (span) {
        if (delta) changes.push({ spanId: span.id, at: new Date(at), delta });
        span = { ...span, state, changes: span.changes + (delta ? 1 : 0), bytes: span.bytes + bytes };
      } else {
        const data = { clusterId, begin: new Date(at), until: new Date(at), state, bytes };
        const { id } = await rows.stateSpan.create({ data, select: { id: true } });
        span = { id, begin: at, changes: 0, bytes: 0, state };
      }
    }
    return span;
  }

  #warn(about: object, what: string): void {
    const heldBack = this.#warnings.next(what);
    if (heldBack !== null) this.log.warn({ ...about, heldBack }, `${what}; its history has a gap`);
  }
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
