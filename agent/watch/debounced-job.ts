/**
 * Debounces and serialises a job: a burst of triggers causes one run, runs never overlap, and a trigger during a run
 * causes one more run. The job runs `firstDelayMs` after the trigger, so that one run covers a burst, but no sooner than
 * `delayMs` after the previous run, to limit the load on the server. A failed run is passed to `failed`; later triggers
 * run the job again.
 */
export class DebouncedJob {
  #timer: NodeJS.Timeout | null = null;
  #running = false;
  #again = false;
  #stopped = false;
  #lastRunMs = 0;
  #endedAt = Number.NEGATIVE_INFINITY;

  constructor(
    private readonly run: () => Promise<void>,
    private readonly failed: (error: unknown) => void,
    private readonly delayMs: number | ((lastRunMs: number) => number) = 50,
    private readonly firstDelayMs = 10,
  ) {}

  trigger(): void {
    if (this.#stopped) return;
    if (this.#running) {
      this.#again = true;
      return;
    }
    const pauseMs = typeof this.delayMs === "number" ? this.delayMs : this.delayMs(this.#lastRunMs);
    const restMs = this.#endedAt + pauseMs - performance.now();
    const delayMs = Math.max(Math.min(this.firstDelayMs, pauseMs), restMs);
    this.#timer ??= setTimeout(() => void this.#runNow(), delayMs);
  }

  stop(): void {
    this.#stopped = true;
    if (this.#timer) clearTimeout(this.#timer);
  }

  async #runNow(): Promise<void> {
    this.#timer = null;
    this.#running = true;
    const beganAt = performance.now();
    await this.run().catch(this.failed);
    this.#running = false;
    this.#endedAt = performance.now();
    this.#lastRunMs = this.#endedAt - beganAt;
    if (!this.#again) return;
    this.#again = false;
    this.trigger();
  }
}
