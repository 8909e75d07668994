import { expect, it } from "vitest";
import { dueAt } from "@/features/notifications/server/quiet-hours";
import { ruleWith } from "@/features/notifications/testing/webhook-channel";

const rule = (from: string, to: string, timeZone = "Asia/Shanghai", downPasses = true) =>
  ruleWith({ timeZone, quietHours: { from, to, downPasses } });
const at = (text: string) => Date.parse(text);

it("holds messages back until the end of the night there, but not what is down", () => {
  const night = rule("22:00", "07:00");
  const [late, morning] = [at("2026-12-18T23:30:20+08:00"), at("2026-12-19T07:00:00+08:00")];
  expect(dueAt(night, "at-risk", late)).toBe(morning);
  expect(dueAt(night, "at-risk", at("2026-12-19T03:00:00+08:00"))).toBe(morning);
  expect(dueAt(night, "at-risk", at("2026-12-19T07:00:00+08:00"))).toBe(morning);
  expect(dueAt(night, "down", late)).toBe(late);
  expect(dueAt(rule("22:00", "07:00", "Asia/Shanghai", false), "down", late)).toBe(morning);
});

it("knows hours within a day, none at all, and clocks that are set forward", () => {
  const noon = at("2026-12-18T12:30:00+08:00");
  expect(dueAt(rule("12:00", "13:00"), "notice", noon)).toBe(at("2026-12-18T13:00:00+08:00"));
  expect(dueAt(rule("13:00", "13:00"), "notice", noon)).toBe(noon);
  // In Berlin 02:00 becomes 03:00 on 29 March 2026.
  const spring = at("2026-03-29T01:30:00+01:00");
  expect(dueAt(rule("22:00", "07:00", "Europe/Berlin"), "notice", spring)).toBe(
    at("2026-03-29T07:00:00+02:00"),
  );
});
