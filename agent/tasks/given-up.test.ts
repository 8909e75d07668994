import { expect, test, vi } from "vitest";
import { ClusterIdle } from "@/agent/pacemaker/cluster-idle";
import { failureOf } from "@/agent/tasks/given-up";

const failed = (node: string, at: number, reason = "") => ({
  resource: "Web-Server",
  node,
  operation: "start",
  exitCode: 5,
  exitText: "not installed",
  reason,
  at,
});

test("what failed is named with all its nodes and the newest reason; without a failure nothing is made up", () => {
  const failures = [
    failed("bravo", 2),
    failed("alpha", 3, "unknown directive"),
    { ...failed("alpha", 9), resource: "Log" },
  ];
  expect(failureOf({ failures }, ["Web-Address", "Web-Server"])?.problem).toMatchObject({
    code: "resource.failed",
    params: { resource: "Web-Server", operation: "start", node: "alpha, bravo", reason: "unknown directive" },
  });
  expect(failureOf({ failures }, ["Web-Address"])).toBeNull();
});

test("a cluster has given up when it says three times in a row that it has nothing to do", async () => {
  vi.useFakeTimers({ toFake: ["performance"] });
  const answers = [true, false, true, true, true];
  const idle = new ClusterIdle(async () => {
    if (!answers.shift()) throw new Error("busy");
  });
  const said: boolean[] = [];
  for (let look = 0; look < 6; look++) {
    said.push(idle.isSure);
    await new Promise((resolve) => setImmediate(resolve));
    vi.advanceTimersByTime(1000);
  }
  vi.useRealTimers();
  expect(said).toEqual([false, false, false, false, false, true]);
});
