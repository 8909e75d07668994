import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { parseActivity, parseInFlight } from "@/features/storage/replicated-disks/agent/volume-details";

const recorded = (name: string) => readFileSync(new URL(`recorded/${name}.txt`, import.meta.url), "utf8");

it("the progress of a comparison is read for its own volume only", () => {
  expect(parseActivity(recorded("proc-comparing"), "0")).toEqual({
    protocol: "C",
    progress: { percent: 17.5, secondsLeft: 38 },
  });
  expect(parseActivity(recorded("proc-comparing"), "1")).toEqual({ protocol: null, progress: null });
});

it("nothing is in flight on an idle connection, and without a connection it is unknown", () => {
  expect(parseInFlight(recorded("ss-idle"))).toEqual({ bytes: 0, seconds: 0 });
  expect(parseInFlight("")).toBeNull();
});
