import { describe, expect, it } from "vitest";
import type { Backup } from "@/features/backups/protocol";
import { backupTrouble } from "@/features/backups/server/backup-trouble";
import { isDue, notAhead } from "@/features/backups/server/due";

const HOUR = 3600_000;
const at = (day: number, hour: number, minute = 0) => new Date(2026, 5, day, hour, minute).getTime();
const plan = { enabled: true, time: "03:00", changedAt: at(1, 12) };
const backup = (requestedAt: number, state: Backup["state"], endedAt: number | null = requestedAt + 60_000) =>
  ({
    id: `${requestedAt}`,
    by: null,
    requestedAt,
    endedAt,
    state,
    progress: 1,
    file: "/x",
    bytes: null,
    deletedAt: null,
    problem: state === "failed" ? { code: "backup.failed", params: {}, fallback: "no" } : null,
  }) satisfies Backup;

describe("a daily backup", () => {
  it("is made once a day, and late if the console was off", () => {
    expect(isDue(plan, undefined, at(1, 23))).toBe(false);
    expect(isDue(plan, undefined, at(2, 3))).toBe(true);
    const made = backup(at(2, 3), "succeeded");
    expect(isDue(plan, made, at(2, 4))).toBe(false);
    expect(isDue(plan, made, at(3, 9))).toBe(true);
    expect(isDue({ ...plan, enabled: false }, made, at(3, 9))).toBe(false);
  });

  it("is repeated an hour after a failure", () => {
    const failed = backup(at(2, 3), "failed");
    expect(isDue(plan, failed, at(2, 3, 30))).toBe(false);
    expect(isDue(plan, failed, at(2, 4, 2))).toBe(true);
  });
});

describe("after the clock was a year ahead", () => {
  const [wrong, now] = [new Date(2027, 5, 2, 3).getTime(), at(9, 9)];
  const ahead = backup(wrong, "succeeded");

  it("backups are made again, and missing ones need attention", () => {
    const changed = { ...plan, changedAt: wrong };
    for (const each of [plan, changed]) {
      expect(isDue(each, notAhead([ahead], now)[0], now)).toBe(true);
      expect(backupTrouble(each, [ahead], now)).toMatchObject([
        { phrase: { code: "attention.backup-overdue" } },
      ]);
    }
  });

  it("a new one ends both", () => {
    const made = backup(at(9, 8), "succeeded");
    expect(isDue(plan, notAhead([ahead, made], now)[0], now)).toBe(false);
    expect(backupTrouble(plan, [ahead, made], now)).toEqual([]);
  });
});

describe("the attention list", () => {
  const good = backup(at(2, 3), "succeeded");
  const shown = (backups: Backup[], now: number, change = {}) =>
    backupTrouble({ ...plan, ...change }, backups, now).map(({ phrase, since }) => [phrase.code, since]);

  it("has nothing while backups are made, or if the schedule is off", () => {
    expect(shown([good], at(3, 4))).toEqual([]);
    expect(shown([], at(1, 13))).toEqual([]);
    expect(shown([], at(9, 9), { enabled: false })).toEqual([]);
    expect(backupTrouble(null, [], at(9, 9))).toEqual([]);
  });

  it("has a failed backup until the next good one, with its reason and the button to the settings", () => {
    const [first, second] = [backup(at(3, 3), "failed"), backup(at(3, 4), "failed")];
    expect(shown([second, first, good], at(3, 5))).toEqual([["attention.backup-failed", first.endedAt]]);
    const [item] = backupTrouble(plan, [second, first, good], at(3, 5));
    expect(item).toMatchObject({
      causes: [second.problem],
      remedies: [{ do: "configure", what: "backups" }],
    });
    expect(shown([backup(at(3, 5), "succeeded"), second, first, good], at(3, 6))).toEqual([]);
  });

  it("has one that is overdue, for example because it hangs", () => {
    const hangs = backup(at(3, 3), "running", null);
    expect(shown([hangs, good], at(3, 3) + HOUR)).toEqual([]);
    expect(shown([hangs, good], at(3, 6))).toEqual([["attention.backup-overdue", at(3, 3)]]);
  });
});
