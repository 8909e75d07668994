"use client";
import { useCallback } from "react";
import { useLocale } from "use-intl";
import { DAY_MS, HOUR_MS } from "@/common/time-units";

/**
 * Instants as short as the time shown allows: with tenths of a second when it is short, with the day when it is long.
 * `spanMs`: how long the time shown is.
 */
export function useMomentText(spanMs: number): (instant: number) => string {
  const locale = useLocale();
  return useCallback(
    (instant) =>
      new Intl.DateTimeFormat(locale, {
        ...(spanMs > 12 * HOUR_MS ? { month: "short", day: "numeric" } : {}),
        ...(spanMs > 8 * DAY_MS ? {} : { hour: "2-digit", minute: "2-digit" }),
        ...(spanMs <= HOUR_MS ? { second: "2-digit" } : {}),
        ...(spanMs <= 60_000 ? { fractionalSecondDigits: 1 as const } : {}),
        hourCycle: "h23",
      }).format(instant),
    [locale, spanMs],
  );
}

/** Instants with the day and tenths of a second: what an incident is told in. */
export function useExactInstant(): (instant: number) => string {
  const locale = useLocale();
  return useCallback(
    (instant) =>
      new Intl.DateTimeFormat(locale, {
        year: "numeric",
        month: "short",
        day: "numeric",
        hour: "2-digit",
        minute: "2-digit",
        second: "2-digit",
        hourCycle: "h23",
        fractionalSecondDigits: 1,
      }).format(instant),
    [locale],
  );
}
