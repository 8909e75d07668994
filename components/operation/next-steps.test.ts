import { expect, test } from "vitest";
import { exampleCluster as cluster } from "@/components/console/testing/example-state";
import { nextSteps } from "@/components/operation/next-steps";
import type { Operation } from "@/protocol/operation";

const [group, resource, node] = ["Web", "Web-Address", "alpha"];

const common = {
  id: "6f6f4a62-6a0c-4f0f-8b35-4f9a4b1f0001",
  type: "group.bring-online" as const,
  clusterId: cluster.id,
  subject: group,
  target: null,
  requestedBy: "admin",
  requestedAt: 0,
  steps: [],
};
const failed = (code: string, params: Record<string, string> = {}): Operation => ({
  ...common,
  state: "failed",
  startedAt: 0,
  endedAt: 1,
  problem: { code, message: "", params, detail: {} },
});
const after = (code: string, params?: Record<string, string>) => nextSteps(failed(code, params), cluster, 0);

test("a service that failed leads to its log, to a new start, and to its parameters", () => {
  expect(after("resource.failed", { resource })).toEqual([
    { do: "show-log", resource, node: null },
    { do: "bring-online", kind: "group", name: group },
    { do: "edit-parameters", resource },
  ]);
});

test("what a rule holds leads to Why, drift to its settlement, maintenance to its end; the rest to nothing", () => {
  expect(after("resources.held-back")).toEqual([{ do: "show-why", name: group }]);
  expect(after("cluster.drifted").map((each) => each.do)).toEqual(["put-back", "take-over-changes"]);
  expect(after("object.in-maintenance", { of: group })).toEqual([
    { do: "end-maintenance", kind: "group", name: group },
  ]);
  expect(after("database.down")).toEqual([]);
});

test("a drained node that keeps a resource leads to the failure or the maintenance, and back", () => {
  const steps = (code: string) => after(code, { node, resource }).map((each) => each.do);
  expect(steps("node.drain-blocked")).toEqual(["show-log", "clean", "resume"]);
  expect(steps("node.drain-unmanaged")).toEqual(["show-why", "resume"]);
});

test("an operation that waits for a node that nothing fences offers to confirm that it is off, after a while", () => {
  const waiting: Operation = { ...common, state: "running", startedAt: 0 };
  const lost = cluster.nodes[node];
  if (!lost) throw new Error("the node is there");
  const fencing = {
    ...cluster,
    nodes: { ...cluster.nodes, [node]: { ...lost, state: "fencing" as const, since: 0 } },
  };
  expect(nextSteps(waiting, fencing, 1000)).toEqual([]);
  expect(nextSteps(waiting, fencing, 20_000)).toEqual([{ do: "confirm-off", node }]);
  const devices = { Power: { delay: { node, seconds: 30 }, test: null } } as never;
  expect(nextSteps(waiting, { ...fencing, fencing: { ...cluster.fencing, devices } }, 40_000)).toEqual([]);
  expect(nextSteps(waiting, cluster, 20_000)).toEqual([]);
});
