import { Throttle } from "@/server/live/throttle";
import { collectMs } from "@/server/load/limits";

const LONGEST_COLLECT_MS = 50;
/** Everything else waits during a run, and Node accepts only one connection per turn of its event loop. */
const CLUSTERS_PER_RUN = 10;
const STRETCH = { share: 0.4, longestMs: 2000 };
/** Timeouts and features' records cause no report, so clusters are also merged in turn. */
const TICK_MS = 500;
const CLUSTERS_PER_TICK = 10;

interface Parts {
  ids(): string[];
  /** Its state is likely to change with time alone. Such clusters have a second, shorter rotation. */
  isUnsettled(id: string): boolean;
  merge(ids: string[]): void;
}

/** Decides when each cluster is merged, so that a report costs the same however many clusters there are. */
export class MergeSchedule {
  readonly #due = new Set<string>();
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

  close(): void {
    clearInterval(this.#timer);
    this.#runs.cancel();
  }

  #tick(): void {
    const all = this.parts.ids();
    this.#ticks += 1;
    for (const ids of [all.filter(this.parts.isUnsettled), all]) {
      const from = (this.#ticks % Math.ceil(ids.length / CLUSTERS_PER_TICK)) * CLUSTERS_PER_TICK;
      for (const id of ids.slice(from, from + CLUSTERS_PER_TICK)) this.soon(id);
    }
  }

  #run(): void {
    const ids = [...this.#due].slice(0, CLUSTERS_PER_RUN);
    for (const id of ids) this.#due.delete(id);
    this.parts.merge(ids);
    if (this.#due.size > 0) this.#runs.trigger();
  }
}
