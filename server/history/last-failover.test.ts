import { describe, expect, it } from "vitest";
import { measuredTime } from "@/features/failover-cost/server/measured-time";
import type { NumberedEvent } from "@/server/history/first-reports";
import { asClientsSee, incidentsOf } from "@/server/history/incidents";
import { lastFailover } from "@/server/history/last-failover";
import { event, started, stopped } from "@/server/history/testing/sample-events";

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
  it.each(["alpha", "gamma"])("is a failover also if the first standby fails, and %s takes over", (to) => {
    const events = [
      ...[...boot, event(1000, "node-lost", "alpha"), started(1500, "beta", "A")],
      ...[
        event(2000, "resource-failed", "beta", "B"),
        stopped(2100, "beta", "B"),
        stopped(2200, "beta", "A"),
      ],
      ...[event(20_000, "node-up", "alpha"), started(27_000, to, "A"), started(27_500, to, "B")],
    ];
    expect(of(events)).toMatchObject({ from: "alpha", to, outageMs: 26_500, kind: "failover" });
    expect(measuredTime(incidentsOf(events, { groups: [web] }), "Web")?.longestMs).toBe(26_500);
  });
  it.each([
    [400, 300],
    [1100, 300],
    [9000, 9350],
  ])("with a check that starts in %i ms, a move's outage is %i ms", (startMs, outageMs) => {
    const group = { name: "Web", resources: ["A", "Check"], checks: ["Check"] };
    const events = [
      ...[started(100, "alpha", "A"), started(600, "alpha", "Check")],
      ...[stopped(50_000, "alpha", "Check", 600), stopped(50_100, "alpha", "A")],
      ...[started(50_350, "beta", "A"), started(50_400 + startMs, "beta", "Check", startMs)],
    ];
    expect(lastFailover(asClientsSee(events, { groups: [group] }), group, [])?.outageMs).toBe(outageMs);
  });
  it("is a move also if its disk takes long to change its primary", () => {
    const promoted = started(120_000, "beta", "Disk", 29_000);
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
