import type { Availability, ServiceAvailability, Tally } from "@/features/availability/protocol";

export const LAST_DAYS = 30;

const fields = ["upMs", "downMs", "maintenanceMs", "gapMs"] as const;

/** A service's last days up to today, and their sum. `months`: the oldest first. */
export function lastDays(
  months: readonly Pick<Availability, "services">[],
  group: string,
  today: string,
): { days: ServiceAvailability["parts"]; total: Tally } {
  const days = months
    .flatMap(({ services }) => services.find((each) => each.group === group)?.parts ?? [])
    .filter(({ period }) => period <= today)
    .slice(-LAST_DAYS);
  const sums = fields.map((field) => [field, days.reduce((sum, day) => sum + day[field], 0)]);
  return { days, total: Object.fromEntries(sums) };
}
