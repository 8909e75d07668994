import fc from "fast-check";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { lastDaily, nextDaily, nextRepetition } from "@/server/schedule/calendar";

beforeAll(() => void vi.stubEnv("TZ", "Europe/Berlin"));
afterAll(() => void vi.unstubAllEnvs());

const at = Date.parse;
function repetitions(first: string, every: "day" | "week" | "month", count: number): number[] {
  let now = at(first);
  return Array.from({ length: count }, () => {
    now = nextRepetition(at(first), every, now);
    return now;
  });
}

it("a weekly time keeps its weekday and its time of day when summer time begins", () => {
  expect(repetitions("2026-03-18T04:00:30.500+01:00", "week", 2)).toEqual(
    ["2026-03-25T04:00:30+01:00", "2026-04-01T04:00:30+02:00"].map(at),
  );
});

it("a time in the skipped hour is due at the end of that hour, and as before on the next day", () => {
  expect(repetitions("2026-03-28T02:30+01:00", "day", 2)).toEqual(
    ["2026-03-29T03:00+02:00", "2026-03-30T02:30+02:00"].map(at),
  );
  expect(lastDaily("02:30", at("2026-03-29T12:00+02:00"))).toBe(at("2026-03-29T03:00+02:00"));
});

it("a time in the repeated hour is due only the first time", () => {
  expect(repetitions("2026-10-24T02:30+02:00", "day", 2)).toEqual(
    ["2026-10-25T02:30+02:00", "2026-10-26T02:30+01:00"].map(at),
  );
  for (const now of ["2026-10-25T02:10+01:00", "2026-10-25T02:40+01:00"].map(at)) {
    expect(lastDaily("02:30", now)).toBe(at("2026-10-25T02:30+02:00"));
    expect(nextDaily("02:30", now)).toBe(at("2026-10-26T02:30+01:00"));
  }
});

it.each([
  ["2026-01-31", ["2026-02-28", "2026-03-31", "2026-04-30"]],
  ["2028-01-30", ["2028-02-29", "2028-03-30", "2028-04-30"]],
  ["2026-11-15", ["2026-12-15", "2027-01-15", "2027-02-15"]],
])("a monthly time from %s is due once a month, at the latest on its last day", (first, days) => {
  expect(repetitions(`${first}T03:00`, "month", 3)).toEqual(days.map((day) => at(`${day}T03:00`)));
});

it("a daily time is the last one from its first millisecond", () => {
  const due = at("2026-06-05T03:00");
  expect(lastDaily("03:00", due - 1)).toBe(at("2026-06-04T03:00"));
  expect(lastDaily("03:00", due)).toBe(due);
  expect(nextDaily("03:00", due)).toBe(at("2026-06-06T03:00"));
});

it("the next time is at most one step after now, however long the console was off", () => {
  const years = { min: new Date("2020-01-01"), max: new Date("2030-01-01"), noInvalidDate: true };
  const steps = fc.constantFrom("day", "week", "month");
  fc.assert(
    fc.property(fc.date(years), fc.nat({ max: 400 }), steps, (first, daysOff, every) => {
      const now = first.getTime() + daysOff * 86_400_000;
      const days = (nextRepetition(first.getTime(), every, now) - now) / 86_400_000;
      expect(days).toBeGreaterThan(0);
      expect(days).toBeLessThanOrEqual({ day: 1.1, week: 7.1, month: 31.1 }[every]);
    }),
  );
});
