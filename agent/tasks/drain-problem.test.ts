import { expect, test } from "vitest";
import { drainProblem } from "@/agent/tasks/drain-problem";
import { sampleResource } from "@/server/clusters/sample-reports";

const resource = (name: string, state: { blocked?: boolean; managed?: boolean } = {}) => ({
  ...sampleResource(name, "alpha"),
  failureIgnored: false,
  ...state,
});
const stop = {
  resource: "Web",
  node: "alpha",
  operation: "stop",
  exitCode: 1,
  exitText: "error",
  reason: "the process does not end",
  at: 1,
};
const problemOf = (resources: ReturnType<typeof resource>[], isIdle = false) => {
  const left = resources.map(({ name }) => name);
  return drainProblem({ resources, failures: [stop] }, "alpha", left, isIdle)?.problem;
};

test("a resource that failed to stop ends the drain at once, with the reason", () => {
  expect(problemOf([resource("Web", { blocked: true, managed: false })])).toMatchObject({
    code: "node.drain-blocked",
    params: { node: "alpha", resource: "Web", reason: "the process does not end" },
  });
});

test("a resource in maintenance is named, too", () => {
  expect(problemOf([resource("Mail", { managed: false })])).toMatchObject({
    code: "node.drain-unmanaged",
    params: { resources: "Mail" },
  });
});

test("other resources may still leave before the drain ends", () => {
  const resources = [resource("Web", { blocked: true }), resource("Mail")];
  expect(problemOf(resources)).toBeUndefined();
  expect(problemOf(resources, true)).toMatchObject({ code: "node.drain-blocked" });
  expect(problemOf([resource("Mail")], true)).toMatchObject({ code: "resources.held-back" });
});
