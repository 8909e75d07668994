"use client";
import { useLocale, useTranslations } from "use-intl";
import { OlderButton } from "@/components/console/older-button";
import { useInstant } from "@/components/i18n/use-instant";
import { usePhrase } from "@/components/i18n/use-phrase";
import { Badge } from "@/components/ui/badge";
import { PlainTable } from "@/components/ui/plain-table";
import { useRoleReason } from "@/components/verbs/use-role-reason";
import type { Backup } from "@/features/backups/protocol";
import { useBackupPages } from "@/features/backups/ui/backup-queries";
import { DownloadBackup } from "@/features/backups/ui/download-backup";

const tones = { waiting: "busy", running: "busy", succeeded: "good", failed: "bad" } as const;

/** The backups, newest first. `newest` is shown until the pages have arrived. */
export function BackupList({ newest }: { newest: readonly Backup[] }) {
  const { data: backups = newest, ...older } = useBackupPages(newest);
  const t = useTranslations("backups");
  const phrase = usePhrase();
  const instant = useInstant();
  const locale = useLocale();
  const megabytes = new Intl.NumberFormat(locale, {
    style: "unit",
    unit: "megabyte",
    maximumSignificantDigits: 2,
  });
  const isOwner = useRoleReason("downloadBackup", null) === null;
  const columns = ["at", "by", "result", "size", "file"] as const;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable with the keyboard
    <section tabIndex={0} aria-label={t("title")} className="shrink-0 overflow-x-auto">
      <PlainTable headings={columns.map((column) => t(`column.${column}`))}>
        {backups.map(({ id, requestedAt, by, state, problem, bytes, file, deletedAt }) => (
          <tr key={id} data-backup={state} className="border-line border-t align-top">
            <td className="py-1 pr-4 md:whitespace-nowrap">{instant(requestedAt)}</td>
            <td className="py-1 pr-4">{by ?? t("schedule")}</td>
            <td className="min-w-40 py-1 pr-4">
              <Badge tone={tones[state]}>{t(`state.${state}`)}</Badge>
              {problem ? <p className="select-text">{phrase(problem)}</p> : null}
              {deletedAt === null ? null : <p className="text-ink-soft">{t("deleted")}</p>}
            </td>
            <td className="whitespace-nowrap py-1 pr-4">
              {bytes === null ? "–" : megabytes.format(bytes / 1_000_000)}
            </td>
            <td className="min-w-80 select-text break-all py-1 pr-4">{file}</td>
            <td className="py-1">
              {isOwner && state === "succeeded" && deletedAt === null ? (
                <DownloadBackup id={id} file={file} />
              ) : null}
            </td>
          </tr>
        ))}
      </PlainTable>
      <OlderButton of={older} />
    </section>
  );
}
