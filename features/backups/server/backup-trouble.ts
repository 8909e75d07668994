import { HOUR_MS } from "@/common/time-units";
import type { Backup, BackupPlan } from "@/features/backups/protocol";
import { notAhead } from "@/features/backups/server/due";
import type { Attention } from "@/protocol/attention";
import { phrase } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";
import { lastDaily } from "@/server/schedule/calendar";

/** Longer than a large backup takes. */
const OVERDUE_AFTER = 2 * HOUR_MS;

/** What is wrong with the scheduled backups. `backups`: newest first. */
export function backupTrouble(
  plan: Pick<BackupPlan, "enabled" | "time" | "changedAt"> | null,
  backups: readonly Backup[],
  now: number,
): Attention[] {
  if (!plan?.enabled) return [];
  const ended = notAhead(backups, now).filter(({ endedAt }) => endedAt !== null);
  const good = ended.find(({ state }) => state === "succeeded");
  const failed = good ? ended.slice(0, ended.indexOf(good)) : ended;
  const [newest, oldest] = [failed[0], failed.at(-1)];
  if (newest && oldest)
    return [
      trouble(phrase("attention.backup-failed"), newest.problem ? [newest.problem] : [], oldest.endedAt),
    ];
  const due = lastDaily(plan.time, now);
  const isOverdue =
    now - due > OVERDUE_AFTER &&
    (due > plan.changedAt || plan.changedAt > now) &&
    (good === undefined || good.requestedAt < due);
  return isOverdue ? [trouble(phrase("attention.backup-overdue"), [], due)] : [];
}

/** Anyone with such a backup controls the console and its servers. */
export const missingEncryption = ({ secrets, unreadable, changedAt }: BackupPlan): Attention[] =>
  unreadable || secrets.includes("passphrase")
    ? []
    : [
        {
          ...trouble(phrase("attention.backup-unencrypted"), [], changedAt),
          id: "backup-unencrypted:console",
          kind: "backup-unencrypted",
          level: "notice",
        },
      ];

const trouble = (what: Phrase, causes: Phrase[], since: number | null): Attention => ({
  id: "backup-overdue:console",
  kind: "backup-overdue",
  level: "at-risk",
  about: { kind: "console", name: "console" },
  phrase: what,
  causes,
  since,
  remedies: [{ do: "configure", what: "backups" }],
  acknowledged: null,
});
