"use client";
import { useTranslations } from "use-intl";
import { Age } from "@/components/console/age";
import { useInstant } from "@/components/i18n/use-instant";
import { CopyText } from "@/components/ui/copy-text";
import { FactList } from "@/components/ui/fact-list";
import type { BackupPlan } from "@/features/backups/protocol";
import { restoreCommand } from "@/features/backups/ui/restore-command";
import type { AnswerOf } from "@/protocol/api";

type Props = Pick<AnswerOf<"getBackups">, "lastGood" | "nextAt"> & { plan: BackupPlan };

/** The last good backup with its age, and what the schedule does. */
export function BackupFacts({ plan, lastGood, nextAt }: Props) {
  const t = useTranslations("backups");
  const instant = useInstant();
  const encryption = plan.unreadable
    ? "unreadable"
    : plan.secrets.includes("passphrase")
      ? "encrypted"
      : "plain";
  const isStored = lastGood?.file.startsWith("s3:") ?? false;
  return (
    <section className="flex flex-col gap-4">
      <FactList
        facts={[
          [
            t("fact.lastGood"),
            lastGood ? (
              <span key="last" data-last-backup={lastGood.id}>
                <strong>
                  <Age ago at={lastGood.endedAt} />
                </strong>{" "}
                <span className="break-all text-ink-soft">{lastGood.file}</span>
              </span>
            ) : (
              t("fact.none")
            ),
          ],
          [t("fact.next"), nextAt === null ? t("fact.off") : instant(nextAt)],
          [t("fact.kept"), t("fact.keptCount", { count: plan.keep })],
          [t("fact.encryption"), t(`fact.${encryption}`)],
        ]}
      />
      {lastGood ? (
        <div className="flex max-w-3xl flex-col gap-1">
          <p className="text-ink-soft">{t(isStored ? "restoreStored" : "restore")}</p>
          <CopyText
            text={restoreCommand(lastGood.file, { stored: isStored, encrypted: encryption !== "plain" })}
          />
          {plan.unreadable || lastGood.requestedAt < plan.changedAt ? (
            <p className="text-ink-soft">{t("restoreUnsure")}</p>
          ) : null}
        </div>
      ) : null}
    </section>
  );
}
