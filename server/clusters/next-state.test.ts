import { expect, it } from "vitest";
import { nextState } from "@/server/clusters/next-state";
import { merge, well, withoutBeta } from "@/server/clusters/testing/merged-reports";

it("a state stays the same object while only its agents' pulses arrive", () => {
  const previous = merge(well());
  expect(nextState(previous, { ...merge(well()), heardAt: 1 })).toBe(previous);
});

it("a changed state equals the merged one, and shares its unchanged parts with the one before", () => {
  const reports = well();
  withoutBeta(reports, { unclean: false });
  const [previous, merged] = [merge(well()), { ...merge(reports), heardAt: 1 }];
  const next = nextState(previous, merged);
  expect(next).toEqual(merged);
  expect(next.nodes.beta).not.toEqual(previous.nodes.beta);
  expect(next.nodes.alpha).toBe(previous.nodes.alpha);
});
