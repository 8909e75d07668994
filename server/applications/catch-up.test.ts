import { EventEmitter } from "node:events";
import { afterEach, expect, it, vi } from "vitest";
import { PROTOCOL_VERSION } from "@/protocol/agent-protocol";
import type { Operation } from "@/protocol/operation";
import { type OperationEnds, startCatchUp } from "@/server/applications/catch-up";
import type { CatchUpParts } from "@/server/applications/departures";
import { ALPHA, sampleDefinition } from "@/server/clusters/sample-reports";

afterEach(() => vi.useRealTimers());

/** The servers that the console turns to after this operation. */
function dueAfter(type: string, followed: string) {
  vi.useFakeTimers();
  const due: string[] = [];
  const parts = {
    hub: { onConnection() {}, onPresence() {}, isConnected: (serverId: string) => void due.push(serverId) },
    clusters: { state: () => ({ nodes: { alpha: { serverId: "a" }, beta: { serverId: "b" } } }) },
  } as unknown as CatchUpParts;
  const ends: OperationEnds = new EventEmitter();
  const [, stop] = startCatchUp(parts, ends);
  const steps = [{ title: { code: "step.follow-cluster" }, state: followed }];
  ends.emit("ended", { type, clusterId: "c", steps } as Operation);
  vi.advanceTimersToNextTimer();
  stop();
  return due;
}

it("nodes that stay connected catch up after they failed to follow an eviction (L5)", () => {
  expect(dueAfter("node.evict", "failed")).toEqual(["a", "b"]);
  expect(dueAfter("node.evict", "succeeded")).toEqual([]);
});

it("they also follow changes of other tools that were taken over", () =>
  expect(dueAfter("cluster.take-over-changes", "succeeded")).toEqual(["a", "b"]));

it("a busy server gets one catch-up at a time, and after a silence only if its cluster has changed", async () => {
  vi.useFakeTimers();
  const cluster = { revision: 1, definition: sampleDefinition };
  let [onConnection, onPresence] = [(_id: string) => {}, (_id: string, _connected: boolean) => {}];
  // Each catch-up asks once. It ends at once for another release's agent, and never for ours.
  const greetingOf = vi.fn(() => ({ protocol: 0 }));
  const parts = {
    hub: {
      onConnection: (listener: typeof onConnection) => (onConnection = listener),
      onPresence: (listener: typeof onPresence) => (onPresence = listener),
      isConnected: () => true,
      greetingOf,
    },
    clusters: {
      report: () => ({ host: {} }),
      ofServer: () => cluster,
      state: () => ({ seenBy: "alpha" }),
      secrets: () => new Promise(() => {}),
    },
    operations: { changeOf: () => null },
    database: { prisma: { departure: { findMany: async () => [] } } },
  } as unknown as CatchUpParts;
  const [, stop] = startCatchUp(parts, new EventEmitter());
  const countAfter = async (event: () => void) => {
    event();
    await vi.advanceTimersToNextTimerAsync();
    return greetingOf.mock.calls.length;
  };
  expect(await countAfter(() => onConnection(ALPHA))).toBe(1);
  expect(await countAfter(() => onPresence(ALPHA, true))).toBe(1);
  cluster.revision = 2;
  greetingOf.mockReturnValue({ protocol: PROTOCOL_VERSION });
  expect(await countAfter(() => onPresence(ALPHA, true))).toBe(2);
  expect(await countAfter(() => onConnection(ALPHA))).toBe(2);
  stop();
});
