import os from "node:os";
import type { ClockOffset } from "@/agent/connection/clock-offset";
import type { Reporter } from "@/agent/connection/reporter";
import type { EventDelivery } from "@/agent/events/event-delivery";
import type { HostWatch } from "@/agent/host/host-watch";
import { log } from "@/agent/log";
import { sameClock } from "@/protocol/host-changes";

interface Parts {
  clock: ClockOffset;
  reporter: Reporter;
  events: EventDelivery;
  host: HostWatch;
}

/** Compares this server's clock with the console's, and reports a changed offset without waiting for the next host report. */
export class ClockMeasurement {
  constructor(private readonly parts: Parts) {}

  /** `asked`: a request, just sent, that the console answers with its time. @throws Error when it does not answer */
  async measure(asked: Promise<number>): Promise<void> {
    const { clock, reporter, host } = this.parts;
    const sent = performance.now();
    const consoleNow = await asked;
    clock.add(sent, performance.now(), consoleNow);
    if (reporter.host && !sameClock(clock.best(), reporter.host.clock)) host.trigger();
  }

  /** Records when this server's clock was set. To be called every second. */
  recordStep(): void {
    const { clock, events, host } = this.parts;
    const moved = clock.movedBy();
    if (moved === null) return;
    log.warn({ byMs: moved }, "this server's clock was set");
    events.record({
      at: Date.now(),
      kind: "clock-set",
      node: os.hostname(),
      resource: null,
      durationMs: null,
      text: `${moved > 0 ? "+" : ""}${(moved / 1000).toFixed(1)} s`,
    });
    host.trigger();
  }
}
