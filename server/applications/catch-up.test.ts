import { EventEmitter } from "node:events";
import { afterEach, expect, it, vi } from "vitest";
import type { Operation } from "@/protocol/operation";
import { type OperationEnds, startCatchUp } from "@/server/applications/catch-up";
import type { CatchUpParts } from "@/server/applications/evicted-servers";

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
