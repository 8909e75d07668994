"use client";
import { Download, Printer } from "lucide-react";
import { useLocale, useTranslations } from "use-intl";
import { useInstant } from "@/components/i18n/use-instant";
import { printHtml } from "@/components/operation/print-html";
import { type Report, type ReportLine, reportHtml } from "@/components/operation/report-html";
import { saveHtml } from "@/components/operation/save-report";
import { Button } from "@/components/ui/button";
import { percentText, secondsText } from "@/features/availability/model/figures";
import {
  type Availability,
  type Interval,
  MOST_LISTED,
  type ServiceAvailability,
  type Tally,
} from "@/features/availability/protocol";
import { periodText } from "@/features/availability/ui/period-text";
import { hasBegun, tallyFields } from "@/features/availability/ui/tally-fields";
import { useDeletedNotes } from "@/features/availability/ui/use-deleted-notes";
import { durationText } from "@/protocol/duration-text";

/** Buttons that print or save the period as a report, in the reader's language. */
export function AvailabilityReport({ name, availability }: { name: string; availability: Availability }) {
  const t = useTranslations("availability");
  const save = useTranslations("operation")("report.save");
  const language = useLocale();
  const instant = useInstant();
  const notes = useDeletedNotes()(availability).join(" ");
  const { at, period, timeZone, services, maintenance } = availability;

  const tallyLine = (title: string, tally: Tally): ReportLine => ({
    title,
    state: percentText(tally),
    advice: "",
    mark: tally.downMs > 0 ? "warning" : tally.upMs > 0 ? "good" : "other",
    finding: tallyFields
      .filter((field) => tally[field] > 0)
      .map((field) => `${t(`tally.${field}`)} ${secondsText(tally[field], language)}`)
      .join(" · "),
  });
  const intervalLine = ({ from, to, exactMs }: Interval & { exactMs?: number }): ReportLine => ({
    state: durationText(exactMs ?? to - from, language),
    mark: "other",
    finding: "",
    advice: "",
    title: `${instant(from)} – ${instant(to)}`,
  });
  const outageLine = ({
    from,
    to,
    countedMs,
    incident,
    exactMs,
  }: ServiceAvailability["outages"][number]): ReportLine => ({
    ...intervalLine({ from, to, exactMs }),
    mark: countedMs > 0 ? "bad" : "warning",
    finding: incident === null ? "" : t("incident", { id: String(incident) }),
    advice:
      countedMs < to - from
        ? t("report.planned", { time: secondsText(to - from - countedMs, language) })
        : "",
  });
  const sectionsOf = ({
    group,
    parts,
    outages,
    outageCount,
    gaps,
    gapCount,
  }: ServiceAvailability): Report["sections"] => [
    {
      title: group,
      lines: parts.filter(hasBegun).map((part) => tallyLine(periodText(part.period, language), part)),
    },
    { title: `${group} · ${t("outages", { count: outageCount })}`, lines: outages.map(outageLine) },
    { title: `${group} · ${t("gaps", { count: gapCount })}`, lines: gaps.map(intervalLine) },
  ];
  const isCut = services.some(({ outageCount, gapCount }) => Math.max(outageCount, gapCount) > MOST_LISTED);
  const report = (): Report => ({
    language,
    title: t("title", { name }),
    facts: [
      [t("report.period"), `${periodText(period, language)} (${timeZone})`],
      [t("report.created"), instant(at)],
      [t("report.method"), `${t("method")} ${isCut ? t("newestOnly", { count: MOST_LISTED }) : ""} ${notes}`],
    ],
    sections: [
      { title: t("report.summary"), lines: services.map(({ group, total }) => tallyLine(group, total)) },
      ...services.filter(({ total }) => total.upMs + total.downMs > 0).flatMap(sectionsOf),
      {
        title: t("tally.maintenanceMs"),
        lines: maintenance.map((window): ReportLine => ({ ...intervalLine(window), mark: "warning" })),
      },
    ].filter(({ lines }) => lines.length > 0),
  });
  return (
    <>
      <Button onClick={() => printHtml((nonce) => reportHtml(report(), nonce))}>
        <Printer size={14} aria-hidden /> {t("report.print")}
      </Button>
      <Button onClick={() => saveHtml(reportHtml(report()), `${name}-availability-${period}`, at)}>
        <Download size={14} aria-hidden /> {save}
      </Button>
    </>
  );
}
