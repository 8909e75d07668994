/** Runs `act` at most once per interval. The first trigger after a quiet time runs it at once, with no wait for others. */
export class Throttle {
  #timer: NodeJS.Timeout | null = null;
  #dueAt = Number.NEGATIVE_INFINITY;

  constructor(
    private readonly intervalMs: () => number,
    private readonly act: () => void,
    /** While `act` is slow, the interval grows up to `longestMs`, so that it takes only this share of the time. */
    private readonly stretch = { share: 1, longestMs: 0 },
  ) {}

  trigger(): void {
    const wait = Math.max(0, this.#dueAt - performance.now());
    this.#timer ??= setTimeout(() => this.run(), wait);
  }

  /** Runs it now, and forgets a pending trigger. */
  run(): void {
    this.cancel();
    const began = performance.now();
    const everyMs = this.intervalMs();
    this.#dueAt = began + everyMs;
    this.act();
    const stretchedMs = Math.min(this.stretch.longestMs, (performance.now() - began) / this.stretch.share);
    this.#dueAt = began + Math.max(everyMs, stretchedMs);
  }

  cancel(): void {
    if (this.#timer) clearTimeout(this.#timer);
    this.#timer = null;
  }
}
