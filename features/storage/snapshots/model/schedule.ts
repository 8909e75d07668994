import { HOUR_MS } from "@/common/time-units";
import { periods, type Snapshot, type SnapshotSettings } from "@/features/storage/snapshots/protocol";

const periodMs = { hourly: HOUR_MS, daily: 24 * HOUR_MS, weekly: 168 * HOUR_MS };
/** Periods are counted in UTC from a Monday, so that all nodes agree. */
const MONDAY = Date.UTC(1970, 0, 5);
const slotOf = (at: number, lengthMs: number) => Math.floor((at - MONDAY) / lengthMs);

/** The time between scheduled snapshots; null: there is no schedule. */
export function intervalOf(settings: SnapshotSettings): number | null {
  const shortest = periods.find((period) => settings[period] > 0);
  return shortest ? periodMs[shortest] : null;
}

/** Whether a new interval has begun since the last run. */
export const isDue = (last: number | null, intervalMs: number, now: number): boolean =>
  last === null || slotOf(now, intervalMs) !== slotOf(last, intervalMs);

export const keptCount = ({ hourly, daily, weekly }: SnapshotSettings): number => hourly + daily + weekly;

/** Scheduled snapshots to delete. The first usable one of each of the last hours, days and weeks stays, and so do mounted ones. */
export function expired(snapshots: readonly Snapshot[], settings: SnapshotSettings): Snapshot[] {
  if (keptCount(settings) === 0) return [];
  const own = snapshots.filter(({ purpose }) => purpose === "scheduled");
  const newestFirst = own.filter(({ state }) => state === "usable").reverse();
  const kept = periods.flatMap((period) =>
    [...new Map(newestFirst.map((each) => [slotOf(each.at, periodMs[period]), each])).values()].slice(
      0,
      settings[period],
    ),
  );
  return own.filter((each) => !kept.includes(each) && each.state !== "merging" && each.mountPoint === null);
}
