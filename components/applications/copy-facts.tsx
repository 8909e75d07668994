"use client";
import { useLocale, useTranslations } from "use-intl";
import { useInstant } from "@/components/i18n/use-instant";
import { usePhrase } from "@/components/i18n/use-phrase";
import { StateBadge } from "@/components/state/state-badge";
import { sizeText } from "@/components/ui/size-text";
import type { DataCopy } from "@/protocol/application";
import { shownStanding } from "@/protocol/application-health";

export const StandingBadge = ({ copy }: { copy: DataCopy | undefined }) => (
  <StateBadge kind="copy" state={copy ? shownStanding(copy) : "unknown"} />
);

/** When a copy was last written, whether it served last, and how the console knows. */
export function CopyHistory({ copy }: { copy: DataCopy }) {
  const t = useTranslations("applicationData.copy");
  const locale = useLocale();
  const instant = useInstant();
  const say = usePhrase();
  const facts = [
    copy.isPresent ? null : t("missing"),
    copy.servedLast === null ? null : t(copy.servedLast ? "servedLast" : "notServedLast"),
    copy.writtenAt === null ? t("writtenUnknown") : t("written", { at: instant(copy.writtenAt) }),
    copy.behindBytes ? t("lacks", { size: sizeText(copy.behindBytes, locale) }) : null,
    copy.evidence && say(copy.evidence),
  ];
  return <p className="text-ink-soft text-xs">{facts.filter(Boolean).join(" · ")}</p>;
}
