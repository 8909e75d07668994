import { expect, it } from "vitest";
import { executorParts } from "@/server/operations/engine/executor-parts";

const events = [
  { kind: "resource-stopped", resource: "Address", node: "alpha", at: 10_000, durationMs: 0 },
  { kind: "resource-started", resource: "Address", node: "beta", at: 31_000, durationMs: 0 },
];

function outageWhenLastMovedAt(at: number) {
  const clusters = {
    state: () => null,
    events: async () => events,
    readLastFailover: async () => ({ kind: "move", at, outageMs: 6000 }),
  };
  return executorParts(clusters as never, {} as never, {} as never).outageSince("", "Web", ["Address"], 9000);
}

it("a move reports the outage that the dashboard shows, but never that of an earlier move", async () => {
  expect(await outageWhenLastMovedAt(31_000)).toBe(6000);
  expect(await outageWhenLastMovedAt(5000)).toBe(21_000);
});
