import { MINUTE_MS } from "@/common/time-units";
import type { NotificationRule } from "@/features/notifications/protocol";
import type { Alert } from "@/features/notifications/server/alert";

const DAY_MINUTES = 24 * 60;

/** When a message may be sent: now, or at the end of the channel's quiet hours. */
export function dueAt(
  { quietHours, timeZone }: NotificationRule,
  level: Alert["level"],
  now: number,
): number {
  if (!quietHours || (level === "down" && quietHours.downPasses)) return now;
  const [from, to] = [minutesOf(quietHours.from), minutesOf(quietHours.to)];
  const clock = new Intl.DateTimeFormat("en-GB", {
    timeZone,
    hour: "2-digit",
    minute: "2-digit",
    hourCycle: "h23",
  });
  const isQuiet = (at: number) => {
    const minute = minutesOf(clock.format(at));
    return from <= to ? minute >= from && minute < to : minute >= from || minute < to;
  };
  if (!isQuiet(now)) return now;
  // Minute by minute on the clock of the zone, which may be set forward or back within these hours.
  const begin = Math.floor(now / MINUTE_MS) * MINUTE_MS;
  for (let minutes = 1; minutes <= DAY_MINUTES; minutes++)
    if (!isQuiet(begin + minutes * MINUTE_MS)) return begin + minutes * MINUTE_MS;
  return now;
}

const minutesOf = (time: string) => Number(time.slice(0, 2)) * 60 + Number(time.slice(3, 5));
