import { Allowance } from "@/protocol/allowance";
import { Throttle } from "@/server/live/throttle";
import { collectMs } from "@/server/load/limits";

const LONGEST_COLLECT_MS = 50;
/** Everything else waits during a run, and Node accepts only one connection per turn of its event loop. */
const CLUSTERS_PER_RUN = 10;
const STRETCH = { share: 0.4, longestMs: 2000 };
/** Timeouts and features' records cause no report, so clusters are also merged in turn. */
const TICK_MS = 500;
const CLUSTERS_PER_TICK = 10;
/** Processor time in milliseconds for the merges of one cluster. An ordinary merge takes less than one. */
const CLUSTER_SHARE = { perSecond: 30, burst: 1000 };
/** An expensive cluster must still turn unknown soon after its agents fall silent. */
const LONGEST_REST_MS = 3000;

interface Parts {
  ids(): string[];
  /** Its state is likely to change with time alone. Such clusters have a second, shorter rotation. */
  isUnsettled(id: string): boolean;
  merge(ids: string[]): void;
}

/** Decides when each cluster is merged, so that a report costs the same however many clusters there are. */
export class MergeSchedule {
  readonly #due = new Set<string>();
  readonly #shares = new Map<string, { allowance: Allowance; restsUntil: number }>();
  readonly #runs = new Throttle(
    () => collectMs(this.parts.ids().length, LONGEST_COLLECT_MS),
    () => this.#run(),
    STRETCH,
  );
  readonly #timer = setInterval(() => this.#tick(), TICK_MS);
  #ticks = 0;

  constructor(private readonly parts: Parts) {}

  soon(id: string): void {
    this.#due.add(id);
    this.#runs.trigger();
  }

  /** Runs a cluster's merge. A cluster that has used up its share of the time rests before its next one. */
  timed<T>(id: string, merge: () => T): T {
    const before = process.cpuUsage();
    const result = merge();
    const { user, system } = process.cpuUsage(before);
    const allowance = this.#shares.get(id)?.allowance ?? new Allowance(CLUSTER_SHARE);
    allowance.spend((user + system) / 1000);
    const restMs = Math.min(allowance.waitMs, LONGEST_REST_MS);
    // The debt ends with the rest, so that a repaired cluster is quick again.
    allowance.spend(((restMs - allowance.waitMs) * CLUSTER_SHARE.perSecond) / 1000);
    this.#shares.set(id, { allowance, restsUntil: performance.now() + restMs });
    return result;
  }

  close(): void {
    clearInterval(this.#timer);
    this.#runs.cancel();
  }

  #tick(): void {
    const all = this.parts.ids();
    this.#ticks += 1;
    if (this.#shares.size > all.length) this.#shares.clear();
    for (const ids of [all.filter(this.parts.isUnsettled), all]) {
      const from = (this.#ticks % Math.ceil(ids.length / CLUSTERS_PER_TICK)) * CLUSTERS_PER_TICK;
      for (const id of ids.slice(from, from + CLUSTERS_PER_TICK)) this.soon(id);
    }
  }

  #run(): void {
    const now = performance.now();
    const isAlone = this.parts.ids().length === 1;
    // Resting clusters stay due. The next tick looks at them again.
    const ready = [...this.#due].filter((id) => isAlone || (this.#shares.get(id)?.restsUntil ?? 0) <= now);
    const ids = ready.slice(0, CLUSTERS_PER_RUN);
    for (const id of ids) this.#due.delete(id);
    this.parts.merge(ids);
    if (ready.length > ids.length) this.#runs.trigger();
  }
}
