import type { ClockMeasurement } from "@/agent/connection/clock-measurement";
import type { ConsoleLink } from "@/agent/connection/console-link";
import type { Reporter } from "@/agent/connection/reporter";
import { every } from "@/agent/every";
import type { ViewWatch } from "@/agent/watch/view-watch";
import { PULSE_EVERY_MS, PULSES_PER_ANSWER } from "@/protocol/agent-messages";

/** No pulse is sent when the view could not be read for this long: a pulse confirms the last reported view. */
const VIEW_VALID_MS = 8000;

interface Parts {
  link: Pick<ConsoleLink, "connected" | "pulseEveryMs" | "tell" | "askTime">;
  reporter: Pick<Reporter, "sequence">;
  view: Pick<ViewWatch, "readAt">;
  clock: Pick<ClockMeasurement, "recordStep" | "measure">;
}

/** Sends a pulse every second, or as seldom as the console asks; the answer to some of them measures the clock. Returns a function that ends it. */
export function startPulse({ link, reporter, view, clock }: Parts): () => void {
  let [ticks, sent] = [0, 0];
  return every(PULSE_EVERY_MS, () => {
    clock.recordStep();
    if (!link.connected || performance.now() - view.readAt > VIEW_VALID_MS) return;
    if (ticks++ % Math.floor(link.pulseEveryMs / PULSE_EVERY_MS) !== 0) return;
    const pulse = { at: Date.now(), reportSequence: reporter.sequence };
    if (sent++ % PULSES_PER_ANSWER !== 0) return link.tell("pulse", pulse);
    clock.measure(link.askTime("pulse", pulse)).catch(() => undefined); // A lost connection is logged when it closes.
  });
}
