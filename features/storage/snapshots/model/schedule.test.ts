import { expect, it } from "vitest";
import { expired, isDue } from "@/features/storage/snapshots/model/schedule";
import { noSettings, type Snapshot } from "@/features/storage/snapshots/protocol";

const HOUR = 3_600_000;
const MONDAY = Date.UTC(2026, 0, 5);
const taken = (hour: number, more: Partial<Snapshot> = {}): Snapshot => ({
  name: `${hour}`,
  at: MONDAY + hour * HOUR,
  purpose: "scheduled",
  room: null,
  state: "usable",
  mountPoint: null,
  ...more,
});
const hoursOf = (snapshots: Snapshot[]) => snapshots.map(({ name }) => Number(name));

it("a run is due once in each interval, and after the clock was set back", () => {
  expect([23.9, 24, -1].map((hour) => isDue(MONDAY + 5 * HOUR, 24 * HOUR, MONDAY + hour * HOUR))).toEqual([
    false,
    true,
    true,
  ]);
});

it("after weeks of hourly snapshots, the first of each of the last hours, days and weeks is left", () => {
  let left: Snapshot[] = [];
  for (let hour = 0; hour <= 400; hour++) {
    const gone = expired([...left, taken(hour)], { ...noSettings, hourly: 2, daily: 2, weekly: 2 });
    left = [...left, taken(hour)].filter((each) => !gone.includes(each));
  }
  expect(hoursOf(left)).toEqual([168, 336, 360, 384, 399, 400]);
});

it("manual and mounted snapshots stay, a full one displaces no other, and nothing expires without a schedule", () => {
  const snapshots = [
    taken(0, { purpose: "manual" }),
    taken(1, { mountPoint: "/mnt" }),
    taken(2),
    taken(3),
    taken(4, { state: "full" }),
  ];
  expect(hoursOf(expired(snapshots, { ...noSettings, hourly: 1 }))).toEqual([2, 4]);
  expect(expired(snapshots, noSettings)).toEqual([]);
});
