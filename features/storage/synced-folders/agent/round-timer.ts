/** Throttles announcements that lead to no round. */
const FALSE_ALARM_MS = 100;

/** The waits between rounds. All end when the synchronisation stops. */
export class RoundTimer {
  #hasChange = false;
  #wasAnnounced = false;
  #waiting: { end(): void; endsOnChange: boolean } | undefined;

  constructor(private readonly stopping: AbortSignal) {
    stopping.addEventListener("abort", () => this.#waiting?.end());
  }

  announceChange(): void {
    this.#hasChange = true;
    if (this.#waiting?.endsOnChange) this.#waiting.end();
  }

  async pause(seconds: number): Promise<void> {
    await this.#wait(seconds * 1000, false);
    [this.#wasAnnounced, this.#hasChange] = [false, false];
  }

  async awaitChange(seconds: number): Promise<void> {
    if (this.#wasAnnounced) await this.#wait(FALSE_ALARM_MS, false);
    if (!this.#hasChange) await this.#wait(seconds * 1000, true);
    [this.#wasAnnounced, this.#hasChange] = [this.#hasChange, false];
  }

  async #wait(ms: number, endsOnChange: boolean): Promise<void> {
    if (this.stopping.aborted) return;
    let timer: NodeJS.Timeout | undefined;
    await new Promise<void>((end) => {
      timer = setTimeout(end, ms);
      this.#waiting = { end, endsOnChange };
    });
    clearTimeout(timer);
  }
}
