import { setTimeout as pause } from "node:timers/promises";
import { type End, repeat } from "@/lab/torture/repeat";

const BATCH = 5;
const PAUSE_MS = 400;

/** Writes numbered entries all the time, and remembers when each was acknowledged. */
export class Ledger {
  /** Entry → time on the monotonic clock. */
  readonly #acknowledged = new Map<number, number>();
  /** Periods whose entries the console said could be lost. */
  readonly #excused: [from: number, to: number][] = [];
  #next = 1;
  #lastAt = Number.NEGATIVE_INFINITY;
  #startedAt = 0;
  #endWriting: End | null = null;
  total = 0;

  constructor(private readonly write: (entries: number[]) => Promise<number[]>) {}

  start(): void {
    this.#startedAt = performance.now();
    this.#endWriting ??= repeat(PAUSE_MS, () => this.writeBatch());
  }

  async stop(): Promise<void> {
    await this.#endWriting?.();
    this.#endWriting = null;
  }

  async writeBatch(): Promise<void> {
    const began = performance.now();
    const entries = await this.write(Array.from({ length: BATCH }, () => this.#next++)).catch(() => []);
    for (const id of entries) this.#acknowledged.set(id, performance.now());
    this.total += entries.length;
    if (entries.length > 0) this.#lastAt = began;
  }

  /** When the last acknowledged write began. A ledger that does not write has no failures. */
  get wroteAt(): number {
    return this.#endWriting ? Math.max(this.#lastAt, this.#startedAt) : performance.now();
  }

  /** Whether a write that began after this time was acknowledged. */
  hasWrittenSince = (at: number): boolean => this.#lastAt > at;

  excuse(from: number, to: number): void {
    this.#excused.push([from, to]);
  }

  /** Acknowledged entries that are missing without an excuse, also `patienceSeconds` later. Each is judged once. */
  async takeLoss(read: () => Promise<number[]>, patienceSeconds = 0): Promise<number[]> {
    const deadline = performance.now() + patienceSeconds * 1000;
    for (let missing = [...this.#acknowledged]; ; await pause(PAUSE_MS)) {
      const present = new Set(await read());
      missing = missing.filter(([id]) => !present.has(id));
      const lost = missing.filter(([, at]) => !this.#excused.some(([from, to]) => from <= at && at <= to));
      if (lost.length > 0 && performance.now() < deadline) continue;
      for (const [id] of missing) this.#acknowledged.delete(id);
      return lost.map(([id]) => id);
    }
  }
}
