import { HOUR_MS } from "@/common/time-units";
import type { Backup, BackupPlan } from "@/features/backups/protocol";
import { lastDaily } from "@/server/schedule/calendar";

const RETRY_AFTER = HOUR_MS;

/** Backups since a clock that was ahead is right again: earlier ones would count as the newest until their time comes. */
export const notAhead = <T extends Pick<Backup, "requestedAt">>(backups: readonly T[], now: number): T[] =>
  backups.filter(({ requestedAt }) => requestedAt <= now);

/** Whether the schedule makes a backup now: also one that was missed while the console was off, and again after a failure. */
export function isDue(
  { enabled, time, changedAt }: Pick<BackupPlan, "enabled" | "time" | "changedAt">,
  last: Pick<Backup, "requestedAt" | "endedAt" | "state"> | undefined,
  now: number,
): boolean {
  const due = lastDaily(time, now);
  if (!enabled || (due <= changedAt && changedAt <= now)) return false;
  if (!last || last.requestedAt < due) return true;
  return last.state === "failed" && now - (last.endedAt ?? now) >= RETRY_AFTER;
}
