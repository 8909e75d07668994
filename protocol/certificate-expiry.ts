import { DAY_MS } from "@/common/time-units";

/**
 * Whether a certificate needs renewal, with its last day in UTC; null: it does not. "expires": within 14 days and in the last
 * sixth of its life, so that short-lived certificates that renew themselves raise no warning.
 */
export function certificateExpiry(
  { validFrom, validTo }: { validFrom: string; validTo: string },
  now: number,
): { state: "expired" | "expires"; date: string } | null {
  const end = Date.parse(validTo);
  const isDue = end - now <= Math.min(14 * DAY_MS, (end - Date.parse(validFrom)) / 6);
  return isDue || end <= now
    ? { state: end <= now ? "expired" : "expires", date: new Date(end).toISOString().slice(0, 10) }
    : null;
}
