import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { MergeSchedule } from "@/server/clusters/merge-schedule";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function scheduleOf(count: number) {
  const ids = Array.from({ length: count }, (_, index) => String(index));
  const runs: string[][] = [];
  const schedule = new MergeSchedule({
    ids: () => ids,
    isUnsettled: (id) => id === "7",
    merge: (due) => runs.push(due),
  });
  return { ids, runs, schedule };
}

test("a report merges its own cluster only, and a flood of reports is merged in slices", () => {
  const { ids, runs, schedule } = scheduleOf(500);
  schedule.soon("3");
  vi.advanceTimersByTime(1);
  expect(runs.splice(0)).toEqual([["3"]]);
  for (const id of ids) schedule.soon(id);
  vi.advanceTimersByTime(498);
  expect(runs).toHaveLength(9);
  expect(runs.flat()).toEqual(ids.slice(0, 90));
});

test.each([
  [2, 50],
  [500, 1],
])(
  "in 25 s without reports, each of %i clusters is merged %i times, an unsettled one twice a second",
  (count, times) => {
    const { ids, runs } = scheduleOf(count);
    vi.advanceTimersByTime(25_200);
    const merged = runs.flat();
    for (const id of ids) expect(merged.filter((each) => each === id)).toHaveLength(id === "7" ? 50 : times);
  },
);

test("a cluster whose merges take long rests for three seconds, and the others do not wait for it", () => {
  const { runs, schedule } = scheduleOf(2);
  const usage = vi.spyOn(process, "cpuUsage").mockReturnValue({ user: 5_000_000, system: 0 });
  schedule.timed("0", () => {});
  usage.mockRestore();
  schedule.soon("0");
  vi.advanceTimersByTime(2900);
  expect(new Set(runs.flat())).toEqual(new Set(["1"]));
  vi.advanceTimersByTime(700);
  expect(runs.flat()).toContain("0");
});
