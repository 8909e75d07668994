import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { outageSince } from "@/server/clusters/outage";
import { event, started, stopped } from "@/server/history/testing/sample-events";

const boot = [started(100, "alpha", "A"), started(200, "alpha", "B")];

const away = (...given: Parameters<typeof outageSince>) => outageSince(...given)?.outageMs ?? null;

describe("outageSince", () => {
  it("runs from the first stop's beginning to the last start", () => {
    const move = [
      stopped(1000, "alpha", "B", 50),
      stopped(1100, "alpha", "A"),
      started(1300, "beta", "A"),
      started(1400, "beta", "B"),
    ];
    expect(away([...boot, ...move], ["A", "B"], "alpha", 900)).toBe(450);
  });
  it("is unknown until everything is back", () => {
    const half = [stopped(1000, "alpha", "A"), stopped(1010, "alpha", "B"), started(1300, "beta", "A")];
    expect(away(half, ["A", "B"], "alpha", 900)).toBeNull();
  });
  it("is unknown if nothing stopped", () => expect(away(boot, ["A", "B"], "alpha", 0)).toBeNull());
  it("does not take another node's loss for this group's", () => {
    expect(away([event(1000, "node-lost", "beta"), ...boot], ["A", "B"], "alpha", 0)).toBeNull();
  });
  it("does not depend on the order in which events arrived, nor on the clock's zero", () => {
    const move = [stopped(1000, "alpha", "A", 30), started(1300, "beta", "A")];
    fc.assert(
      fc.property(fc.shuffledSubarray(move, { minLength: 2, maxLength: 2 }), fc.nat(1e9), (events, shift) => {
        const shifted = events.map((each) => ({ ...each, at: each.at + shift }));
        expect(away(shifted, ["A"], "alpha", shift)).toBe(330);
      }),
    );
  });

  it("runs from the loss of the owner until the service is back: what is stopped by hand later does not count", () => {
    const crash = [event(1000, "node-lost", "alpha"), started(1500, "beta", "A"), started(1700, "beta", "B")];
    const later = [
      ...[stopped(60_000, "beta", "B"), stopped(60_100, "beta", "A")],
      ...[started(240_000, "beta", "A"), started(240_400, "beta", "B")],
    ];
    expect(away([...boot, ...crash, ...later], ["A", "B"], "alpha", 900)).toBe(700);
  });

  const noticed = (least: number, most: number) => ({ unnoticedLeastMs: least, unnoticedMostMs: most });
  const back = [started(9000, "beta", "A")];
  it("begins with the last heartbeat of a node that crashed, not when it was declared lost", () => {
    const lost = event(5000, "node-lost", "alpha", null, noticed(2050, 2250));
    expect(outageSince([lost, ...back], ["A"], "alpha", 4000)).toEqual({
      from: 2850,
      outageMs: 6150,
      moreMs: 0,
    });
  });
  it("is a range if a service may have failed long before its check", () => {
    const failed = event(5000, "resource-failed", "alpha", "A", noticed(100, 10_100));
    expect(outageSince([failed, ...back], ["A"], "alpha", 4000)).toEqual({
      from: 4900,
      outageMs: 4100,
      moreMs: 10_000,
    });
  });
  it("is no range if the node noticed the lost cable before the check did", () => {
    const failed = event(5000, "resource-failed", "alpha", "A", noticed(100, 10_100));
    const cable = event(1200, "carrier-lost", "alpha");
    expect(outageSince([cable, failed, ...back], ["A"], "alpha", 4000)).toMatchObject({
      outageMs: 7800,
      moreMs: 0,
    });
  });
  it("begins with the fencing of a node that was only cut off from the others, and still served", () => {
    const lost = event(5000, "node-lost", "alpha", null, { ...noticed(2050, 2250), heardAt: 4900 });
    const fenced = { ...event(8000, "fenced", "alpha"), params: { heardAt: 7400 } };
    expect(outageSince([lost, fenced, ...back], ["A"], "alpha", 4000)).toMatchObject({
      outageMs: 1300,
      moreMs: 0,
    });
    const cable = event(2800, "carrier-lost", "alpha");
    expect(outageSince([cable, lost, fenced, ...back], ["A"], "alpha", 4000)).toMatchObject({
      outageMs: 1000,
      moreMs: 5200,
    });
  });
});
