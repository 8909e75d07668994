import { EventEmitter } from "node:events";
import { afterEach, expect, it, vi } from "vitest";
import { PROTOCOL_VERSION } from "@/protocol/agent-protocol";
import type { Operation } from "@/protocol/operation";
import { type OperationEnds, startCatchUp } from "@/server/applications/catch-up";
import type { CatchUpParts } from "@/server/applications/evicted-servers";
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

it("a server whose agent comes and goes gets one catch-up at a time", async () => {
  vi.useFakeTimers();
  let connect = (_serverId: string) => {};
  const secrets = vi.fn(() => new Promise(() => {}));
  const parts = {
    hub: {
      onConnection: (listener: typeof connect) => (connect = listener),
      onPresence() {},
      isConnected: () => true,
      greetingOf: () => ({ protocol: PROTOCOL_VERSION }),
    },
    clusters: {
      report: () => ({ host: {} }),
      ofServer: () => ({ definition: sampleDefinition }),
      state: () => ({ seenBy: "alpha" }),
      secrets,
    },
    operations: { changeOf: () => null },
  } as unknown as CatchUpParts;
  const [, stop] = startCatchUp(parts, new EventEmitter());
  for (const serverId of [ALPHA, ALPHA]) {
    connect(serverId);
    await vi.advanceTimersToNextTimerAsync();
  }
  stop();
  expect(secrets).toHaveBeenCalledOnce();
});
