import { expect, test } from "vitest";
import { lastDays } from "@/features/availability/model/last-days";
import type { Availability } from "@/features/availability/protocol";

const month = (name: string, length: number) =>
  ({
    services: [
      {
        group: "Shop",
        parts: Array.from({ length }, (_, day) => ({
          period: `${name}-${`${day + 1}`.padStart(2, "0")}`,
          upMs: 10,
          downMs: 1,
          maintenanceMs: 0,
          gapMs: 0,
        })),
      },
    ],
  }) as Availability;

test("the last 30 days end today, and reach back over a short month", () => {
  const months = [month("2027-01", 31), month("2027-02", 28), month("2027-03", 31)];
  const { days, total } = lastDays(months, "Shop", "2027-03-01");
  expect([days.length, days[0]?.period, days.at(-1)?.period]).toEqual([30, "2027-01-31", "2027-03-01"]);
  expect(total).toEqual({ upMs: 300, downMs: 30, maintenanceMs: 0, gapMs: 0 });
});
