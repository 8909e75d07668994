import { describe, expect, it } from "vitest";
import type { NumberedEvent } from "@/server/history/first-reports";
import { incidentsOf } from "@/server/history/incidents";
import { lastFailover } from "@/server/history/last-failover";

let id = 0;
const event = (at: number, kind: string, node: string, resource: string | null = null): NumberedEvent => ({
  id: ++id,
  at,
  kind,
  node,
  resource,
  params: {},
  durationMs: kind.startsWith("resource") ? 50 : null,
});
const started = (at: number, node: string, resource: string) => event(at, "resource-started", node, resource);
const stopped = (at: number, node: string, resource: string) => event(at, "resource-stopped", node, resource);
const web = { name: "Web", resources: ["A", "B"] };
const of = (events: NumberedEvent[]) => lastFailover(events, web, incidentsOf(events, { groups: [web] }));

const boot = [started(100, "alpha", "A"), started(200, "alpha", "B")];
const crash = [event(1000, "node-lost", "alpha"), started(1500, "beta", "A"), started(1700, "beta", "B")];
const back = [
  ...[stopped(50_000, "beta", "B"), stopped(50_100, "beta", "A")],
  ...[started(50_300, "alpha", "A"), started(50_350, "alpha", "B")],
];
const offline = [stopped(90_000, "alpha", "B"), stopped(90_100, "alpha", "A")];

describe("the last failover of a group", () => {
  it("is unknown while it only ever ran on one node", () => expect(of(boot)).toBeNull());
  it("has the outage of its incident", () =>
    expect(of([...boot, ...crash])).toEqual({
      at: 1500,
      from: "alpha",
      to: "beta",
      outageMs: 700,
      moreMs: 0,
      kind: "failover",
    }));
  it("is called a move where the group was stopped in order", () =>
    expect(of([...boot, ...crash, ...back])).toMatchObject({
      from: "beta",
      to: "alpha",
      outageMs: 400,
      kind: "move",
    }));
  it("is a move also if its disk takes long to change its primary", () => {
    const promoted = { ...started(120_000, "beta", "Disk"), durationMs: 29_000 };
    const events = [
      ...boot,
      ...offline,
      promoted,
      started(121_000, "beta", "A"),
      started(121_100, "beta", "B"),
    ];
    expect(lastFailover(events, { ...web, related: ["Disk"] }, [])).toMatchObject({
      to: "beta",
      kind: "move",
    });
    expect(lastFailover(events, web, [])).toBeNull();
  });
  it("stays as it was when the group is taken offline and online again, there or elsewhere", () => {
    const before = of([...boot, ...crash, ...back]);
    const again = (node: string) => [started(270_000, node, "A"), started(270_400, node, "B")];
    expect(of([...boot, ...crash, ...back, ...offline, ...again("alpha")])).toEqual(before);
    expect(of([...boot, ...crash, ...back, ...offline, ...again("beta")])).toEqual(before);
  });
});
