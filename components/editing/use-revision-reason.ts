"use client";
import { useLocale, useTranslations } from "use-intl";
import { usePhrase } from "@/components/i18n/use-phrase";
import type { RevisionSummary } from "@/protocol/revision-summary";

/** A revision's reason in the reader's language. What a user wrote is not translated. */
export function useRevisionReason(): (entry: { reason: string; summary: RevisionSummary | null }) => string {
  const t = useTranslations("properties");
  const text = usePhrase();
  const list = new Intl.ListFormat(useLocale(), { style: "narrow" });
  return ({ reason, summary }) => {
    if (!summary) return reason;
    const { phrase, userReason } = summary;
    const subjects = list.format(summary.subjects.map((subject) => text(subject)));
    const translated = text({ ...phrase, params: { ...phrase.params, subjects } });
    return userReason === "" ? translated : t("withUserReason", { summary: translated, reason: userReason });
  };
}
