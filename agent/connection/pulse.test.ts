import { afterEach, expect, it, vi } from "vitest";
import { startPulse } from "@/agent/connection/pulse";

afterEach(() => void vi.useRealTimers());

function pulsesInSixSeconds(pulseEveryMs: number): number {
  vi.useFakeTimers();
  const sent = vi.fn(async () => 0);
  const stop = startPulse({
    link: { connected: true, pulseEveryMs, tell: sent, askTime: sent },
    reporter: { sequence: 1 },
    view: { readAt: performance.now() },
    clock: { recordStep: () => {}, measure: async () => {} },
  });
  vi.advanceTimersByTime(6000);
  stop();
  return sent.mock.calls.length;
}

it("an agent sends a pulse every second, or as seldom as its console asks", () => {
  expect([1000, 2000, 3000].map(pulsesInSixSeconds)).toEqual([6, 3, 2]);
});
