import { expect, it } from "vitest";
import { measuredOutage } from "@/server/history/measured-outage";

const measured = (from: number, to: number, toleranceMs?: number) => ({
  group: "Web",
  from,
  to,
  gaps: [{ from, to }],
  outageMs: to - from,
  moreMs: 0,
  toleranceMs,
});

it("a coarse measurement replaces the nodes' figure only where it contradicts it", () => {
  expect(measuredOutage([measured(10_000, 15_000, 1250)], "Web", 10_000, 15_000, 4600)).toBeNull();
  expect(measuredOutage([measured(10_000, 305_000, 1250)], "Web", 69_000, 305_000, 236_000)).toEqual({
    outageMs: 295_000,
    moreMs: 0,
  });
});

it("a drill's measurement comes before a coarse one", () => {
  const both = [measured(10_000, 18_000, 1250), measured(10_400, 15_200)];
  expect(measuredOutage(both, "Web", 10_000, 15_000, 4600)?.outageMs).toBe(4800);
});

it("one answer in the middle does not shorten an outage, and the console's own outage does not lengthen it", () => {
  const split = [measured(0, 25_000, 1250), measured(26_000, 60_000, 1250)];
  expect(measuredOutage(split, "Web", 0, 60_000, 60_000)).toBeNull();
  expect(measuredOutage([measured(0, 600_000, 1250)], "Web", 300_000, 305_000, 5000)).toBeNull();
});

it("checks that missed a part of an outage do not shorten it", () => {
  const seen = [measured(0, 3000, 1250), { ...measured(4000, 20_000, 1250), isPartial: true }];
  expect(measuredOutage(seen, "Web", 0, 300_000, 300_000)).toBeNull();
});
