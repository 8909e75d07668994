import { Cron } from "croner";

// All times of day are those of the console's machine. Croner runs a time that summer time skips at the end of the skipped
// hour, and a time that occurs twice only at its first occurrence.

/** The first repetition of `first` after `now`. A day that a month lacks is that month's last day. */
export function nextRepetition(first: number, every: "day" | "week" | "month", now: number): number {
  const date = new Date(first);
  const days = { day: "* * *", week: `* * ${date.getDay()}`, month: `${date.getDate()},L * *` }[every];
  const cron = new Cron(`${date.getSeconds()} ${date.getMinutes()} ${date.getHours()} ${days}`);
  const next = nextOf(cron, now);
  // `L` also matches the last day of a month that has the day.
  return every === "month" && new Date(next).getDate() > date.getDate() ? nextOf(cron, next) : next;
}

/** When it is next this time of day (`HH:MM`), after `now`. */
export const nextDaily = (time: string, now: number): number => nextOf(daily(time), now);

/** When it was last this time of day (`HH:MM`), up to and including `now`. */
export const lastDaily = (time: string, now: number): number =>
  instantOf(daily(time).previousRuns(1, new Date(now + 1))[0]);

const daily = (time: string) => new Cron(`${Number(time.slice(3))} ${Number(time.slice(0, 2))} * * *`);

const nextOf = (cron: Cron, now: number) => instantOf(cron.nextRun(new Date(now)));

function instantOf(run: Date | null | undefined): number {
  if (!run) throw new RangeError("The clock is outside the years of the calendar.");
  return run.getTime();
}
