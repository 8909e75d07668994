import { expect, it } from "vitest";
import { featureConclusions } from "@/features/server";
import { clusterSchema } from "@/protocol/console-state";
import type { Definition } from "@/protocol/definition";
import { ALPHA, sampleDefinition, sampleResource } from "@/server/clusters/sample-reports";
import { merge, NOW, viewOf, well } from "@/server/clusters/testing/merged-reports";
import { unknownState } from "@/server/clusters/unknown-state";

const basis = {
  id: ALPHA,
  revision: 1,
  approval: false,
  creation: null,
  previous: null,
  now: NOW,
  features: featureConclusions,
};

/** How often a merge reads a field of the entries in a view with so many broken resources that other tools added. */
function readsFor(count: number, nameOf: (index: number) => string): number {
  let reads = 0;
  const counted = <T extends object>(make: (name: string, index: number) => T) =>
    Array.from({ length: count }, (_, index) => {
      const get = (entry: T, field: string | symbol) => {
        reads += 1;
        return entry[field as keyof T];
      };
      return new Proxy(make(nameOf(index), index), { get });
    });
  const reports = well();
  const { pacemaker } = viewOf(reports, ALPHA);
  const failure = { node: "alpha", operation: "stop", exitCode: 1, exitText: "", reason: "", at: 1 };
  pacemaker.resources = counted((name, index) => ({
    ...sampleResource(name, "alpha"),
    group: null,
    blocked: index % 2 === 0,
  }));
  pacemaker.failures = counted((resource) => ({ ...failure, resource }));
  pacemaker.failCounts = counted((resource) => ({ resource, node: "alpha", count: 1, at: 1 }));
  pacemaker.watches = counted((resource) => ({ resource, pid: 1, since: 1, reason: null, pidFile: null }));
  const drift = { since: 1, count, changes: [] };
  const state = merge(reports, { drift, fenceTests: {} });
  expect(state.attention.map(({ kind }) => kind)).toContain("resource-blocked");
  return reads;
}

it.each([
  ["resources", (index: number) => `r${index}`],
  ["instances of one clone", (index: number) => `r:${index}`],
])("a merge does twice the work for twice as many %s", (_, nameOf) => {
  expect(readsFor(200, nameOf) / readsFor(100, nameOf)).toBeLessThan(2.2);
});

it("a cluster whose definition cannot be merged is unknown, with its nodes", () => {
  const definition = { ...sampleDefinition, configuration: { resources: [null] } } as unknown as Definition;
  const state = unknownState({ ...basis, definition, reports: well() }, new Error("odd"));
  expect(clusterSchema.parse(state)).toMatchObject({
    state: "unknown",
    nodes: { alpha: { state: "unknown", reason: { params: { cause: "odd" } } } },
  });
});
