import { expect, it } from "vitest";
import { type Round, standbyOutlook } from "@/features/planning/model/standby-outlook";
import type { Port } from "@/features/planning/protocol-standby";

const node = (name: string, group: string, memoryMib: number, address: string): Round["nodes"][number] => ({
  name,
  memoryMib: memoryMib + 100,
  cpuPercent: 20,
  total: { memoryMib: 1000, cpuPercent: 100 },
  groups: [
    {
      name: group,
      memoryMib,
      cpuPercent: 10,
      ports: [{ protocol: "tcp", address, port: 80, program: "nginx" }],
    },
  ],
});
const round = (web: number, shop: number, address = "192.0.2.2"): Round => ({
  at: 0,
  nodes: [node("alpha", "Web", web, "192.0.2.1"), node("bravo", "Shop", shop, address)],
});
const onAlpha = (rounds: Round[], others: Port[] = []) =>
  standbyOutlook({ rounds, otherPorts: new Map([["alpha", others]]) }, ["Web", "Shop"], "alpha");

it("peaks count together only if they are at the same time, and last", () => {
  expect(onAlpha([round(600, 100), round(100, 600)])).toMatchObject({
    verdict: "fits",
    memoryMib: { needed: 800 },
  });
  expect(onAlpha([round(600, 600), round(100, 100)]).verdict).toBe("at-risk");
  expect(onAlpha([round(600, 600), ...Array(30).fill(round(100, 100))]).verdict).toBe("fits");
});

it.each([
  ["0.0.0.0", "at-risk"],
  ["*", "at-risk"],
  ["::", "fits"],
  ["192.0.2.2", "fits"],
])("the same port on %s: %s", (address, verdict) => {
  expect(onAlpha([round(1, 1, address)]).verdict).toBe(verdict);
});

it("a program outside the cluster can hold the port", () => {
  const { warnings } = onAlpha(
    [round(1, 1)],
    [{ protocol: "tcp", address: "*", port: 80, program: "caddy" }],
  );
  expect(warnings).toMatchObject([{ params: { group: "Shop", other: "caddy" } }]);
});

it("a missing node or group is unknown, whatever was measured before", () => {
  expect(onAlpha([]).verdict).toBe("unknown");
  for (const only of round(1, 1).nodes)
    expect(onAlpha([round(1, 1), { at: 1, nodes: [only] }]).verdict).toBe("unknown");
});
