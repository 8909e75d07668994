import { expect, it } from "vitest";
import type { Standing } from "@/protocol/application";
import { nothing, stateWhen } from "@/server/attention/testing/changed-reports";
import { watchProtection } from "@/server/history/protection-events";

const { nodes, applications } = stateWhen(nothing);

/** The events while the standby's copy goes through these standings. */
function eventsOf(...standings: Standing[]): string[] {
  const told: string[] = [];
  const take = watchProtection(({ kind, resource }) => told.push(`${kind} ${resource}`));
  for (const standing of standings) {
    const copies = [
      { place: "alpha", standing: "newest", isPresent: true },
      { place: "beta", standing, isPresent: true },
    ];
    const dataSets = [{ kind: "replicated-disk", resource: "Web-Copy", places: "nodes", copies }];
    take({ pair: { nodes, applications: { Web: { ...applications.Web, name: "Web", dataSets } } } } as never);
  }
  return told;
}

it("a loss of protection is one event, and so is its return", () => {
  expect(eventsOf("current", "behind", "copying", "current", "current")).toEqual([
    "protection-lost Web-Copy",
    "protection-back Web-Copy",
  ]);
});

it("unknown is neither a loss nor a return", () => {
  expect(eventsOf("current", "unknown", "current")).toEqual([]);
  expect(eventsOf("current", "behind", "unknown")).toEqual(["protection-lost Web-Copy"]);
});

it("the first copy of new data is no loss", () => {
  expect(eventsOf("absent", "copying", "current")).toEqual([]);
});
