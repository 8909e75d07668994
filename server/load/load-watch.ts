import { performance } from "node:perf_hooks";
import type { Attention } from "@/protocol/attention";
import { phrase } from "@/protocol/phrase";
import { withConsoleAttention } from "@/server/attention/console-attention";
import type { LiveState } from "@/server/live/live-state";
import { MANY_SERVERS } from "@/server/load/limits";

/** Share of the time in which the event loop works. */
const BUSY = 0.9;
/** The warning appears when busy seconds lead by this many, and ends when calm seconds have caught up. */
const WARN_AFTER_SECONDS = 30;
const PAUSE_MS = { calm: 25, busy: 250 };

/** Slows background work down while a large console is busy, and warns when that lasts. */
export class LoadWatch {
  readonly #timer: NodeJS.Timeout;
  #isBusy = false;
  #busySeconds = 0;
  #since: number | null = null;

  constructor(private readonly live: LiveState) {
    let before = performance.eventLoopUtilization();
    this.#timer = setInterval(() => {
      const { utilization, active, idle } = performance.eventLoopUtilization(before);
      before = performance.eventLoopUtilization();
      this.take(utilization, (active + idle) / 1000);
    }, 1000);
  }

  /** Between two background jobs of one kind. */
  get pauseMs(): number {
    return this.#isBusy ? PAUSE_MS.busy : PAUSE_MS.calm;
  }

  take(utilization: number, seconds: number): void {
    this.#isBusy = utilization > BUSY && Object.keys(this.live.current.servers).length > MANY_SERVERS;
    const busySeconds = this.#busySeconds + (this.#isBusy ? seconds : -seconds);
    this.#busySeconds = Math.max(0, Math.min(WARN_AFTER_SECONDS, busySeconds));
    if (busySeconds >= WARN_AFTER_SECONDS) this.#since ??= Date.now();
    else if (busySeconds <= 0) this.#since = null;
    const items = this.#since === null ? [] : [overloaded(this.#since)];
    this.live.update((state) => withConsoleAttention(state, "console-overloaded", items));
  }

  close(): void {
    clearInterval(this.#timer);
  }
}

const overloaded = (since: number): Attention => ({
  id: "console-overloaded:console",
  kind: "console-overloaded",
  level: "at-risk",
  about: { kind: "console", name: "console" },
  phrase: phrase("attention.console-overloaded"),
  causes: [],
  since,
  remedies: [],
  acknowledged: null,
});
