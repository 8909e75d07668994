import { expect, it } from "vitest";
import { falseComfort, type Look } from "@/lab/torture/month/false-comfort";

/** One look a second for 200 s. The client writes unless `change` says otherwise. */
const looks = (change: (at: number) => Partial<Look>): Look[] =>
  Array.from({ length: 200 }, (_, second) => second * 1000).map((at) => ({
    at,
    isGreen: false,
    problems: [],
    wroteAt: at,
    ...change(at),
  }));
const sent = (title: string) => [{ at: 100_000, title: `[month] ${title}`, text: "" }];

it("green is false once the client has failed for longer than a failure takes to be noticed", () => {
  const greenUntil = (end: number) => looks((at) => ({ isGreen: at < end, wroteAt: Math.min(at, 20_000) }));
  expect(falseComfort(greenUntil(40_000), [])).toEqual([]);
  expect(falseComfort(greenUntil(90_000), [])).toEqual([expect.stringContaining("was green")]);
});

it("solved is false while the problem is listed", () => {
  const listedUntil = (end: number) =>
    looks((at) => ({ problems: at < end ? ["Shop has no standby."] : [] }));
  const solved = sent("Solved: Shop has no standby.");
  expect(falseComfort(listedUntil(90_000), solved)).toEqual([]);
  expect(falseComfort(listedUntil(150_000), solved)).toHaveLength(1);
});

it("works again is false if no client gets through around that time", () => {
  const downUntil = (end: number) => looks((at) => ({ wroteAt: at < end ? 0 : at }));
  expect(falseComfort(downUntil(98_000), sent("Shop works again."))).toEqual([]);
  expect(falseComfort(downUntil(180_000), sent("Shop works again."))).toHaveLength(1);
});
