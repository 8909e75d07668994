import { MINUTE_MS } from "@/common/time-units";
import type { Interval } from "@/features/availability/protocol";

/** A period is the beginning of an ISO date; its length gives its unit. */
export const periodLengths = { day: 10, month: 7, year: 4 } as const;
export type PeriodUnit = keyof typeof periodLengths;

const DAY_MINUTES = 24 * 60;

export const unitOf = ({ length }: string): PeriodUnit =>
  length === periodLengths.year ? "year" : length === periodLengths.month ? "month" : "day";

export function shiftPeriod(period: string, by: number): string {
  const date = new Date(period);
  const unit = unitOf(period);
  if (unit === "day") date.setUTCDate(date.getUTCDate() + by);
  else date.setUTCMonth(date.getUTCMonth() + by * (unit === "year" ? 12 : 1));
  return date.toISOString().slice(0, period.length);
}

/** The months of a year, or the days of a month. A day has no parts. */
export function partsOf(period: string): string[] {
  if (unitOf(period) === "day") return [];
  const parts: string[] = [];
  for (let part = `${period}-01`; part.startsWith(period); part = shiftPeriod(part, 1)) parts.push(part);
  return parts;
}

/** Days, months and years in one time zone. */
export class Calendar {
  readonly #format: Intl.DateTimeFormat;

  constructor(timeZone: string) {
    this.#format = new Intl.DateTimeFormat("en-US", {
      timeZone,
      year: "numeric",
      month: "2-digit",
      day: "2-digit",
    });
  }

  periodAt(instant: number, unit: PeriodUnit): string {
    const [month, day, year] = this.#format.format(instant).split("/");
    return `${year}-${month}-${day}`.slice(0, periodLengths[unit]);
  }

  intervalOf(period: string): Interval {
    return { from: this.#startOf(period), to: this.#startOf(shiftPeriod(period, 1)) };
  }

  /** By bisection, because daylight saving time skips midnight in some zones. */
  #startOf(period: string): number {
    const inUtc = Date.parse(period) / MINUTE_MS;
    let [before, within] = [inUtc - DAY_MINUTES, inUtc + DAY_MINUTES];
    while (within - before > 1) {
      const middle = Math.floor((before + within) / 2);
      if (this.periodAt(middle * MINUTE_MS, "day") >= period) within = middle;
      else before = middle;
    }
    return within * MINUTE_MS;
  }
}
