import { describe, expect, it } from "vitest";
import type { DrillMeasure } from "@/features/drills/protocol";
import { outagesOf } from "@/features/drills/server/drill-outages";
import { measuredOutage } from "@/server/history/measured-outage";

const measure = (blindMs = 0): DrillMeasure => ({
  failedAt: 10_000,
  undoneAt: null,
  recoveredAt: 40_000,
  probes: [
    {
      group: "Web",
      address: "10.0.0.9",
      port: 80,
      speaks: "http",
      asked: 3000,
      answered: 1700,
      lateMs: 250,
      outageMs: 12_905,
      back: true,
      blindMs,
      gaps: [
        { from: 10_050, to: 22_000 },
        { from: 30_000, to: 30_955 },
      ],
    },
  ],
});

describe("an outage that a drill measured", () => {
  it("has the drill's own figure", () =>
    expect(measuredOutage(outagesOf(measure()), "Web", 12_000, 31_000)).toEqual({
      outageMs: 12_905,
      moreMs: 0,
    }));
  it("has only what was away in its time, where the service was away twice", () =>
    expect(measuredOutage(outagesOf(measure()), "Web", 11_000, 22_300)).toMatchObject({ outageMs: 11_950 }));
  it("may have been longer by the time between two requests", () =>
    expect(measuredOutage(outagesOf(measure(3000)), "Web", 12_000, 31_000)).toMatchObject({ moreMs: 3000 }));
  it("is none of another group, nor of another time", () => {
    expect(measuredOutage(outagesOf(measure()), "Db", 12_000, 31_000)).toBeNull();
    expect(measuredOutage(outagesOf(measure()), "Web", 50_000, 51_000)).toBeNull();
  });
});
