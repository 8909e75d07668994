"use client";
import { useLocale, useTranslations } from "use-intl";
import { PlainTable } from "@/components/ui/plain-table";
import { percentText, secondsText } from "@/features/availability/model/figures";
import { unitOf } from "@/features/availability/model/periods";
import type { ServiceAvailability } from "@/features/availability/protocol";
import { periodText } from "@/features/availability/ui/period-text";
import { TallyBar } from "@/features/availability/ui/tally-bar";
import { hasBegun, tallyFields } from "@/features/availability/ui/tally-fields";

interface Props {
  parts: ServiceAvailability["parts"];
  onPeriod: (period: string) => void;
}

/** The days of a month or the months of a year, as bars and as a table. */
export function PeriodParts({ parts, onPeriod }: Props) {
  const t = useTranslations("availability");
  const locale = useLocale();
  if (!parts[0]) return null;
  const unit = unitOf(parts[0].period);
  return (
    <>
      <div className="grid grid-cols-[repeat(auto-fit,minmax(1.25rem,1fr))] gap-0.5">
        {parts.map((part, index) => {
          const label = `${periodText(part.period, locale)}: ${percentText(part)}`;
          return (
            <button
              key={part.period}
              type="button"
              title={label}
              aria-label={label}
              disabled={!hasBegun(part)}
              className="text-ink-soft text-xs enabled:cursor-pointer"
              onClick={() => onPeriod(part.period)}
            >
              <TallyBar tally={part} className="h-10" />
              {index + 1}
            </button>
          );
        })}
      </div>
      <details>
        <summary className="cursor-pointer font-medium">{t(unit === "day" ? "perDay" : "perMonth")}</summary>
        <PlainTable
          headings={[t(`unit.${unit}`), t("percent"), ...tallyFields.map((field) => t(`tally.${field}`))]}
        >
          {parts.filter(hasBegun).map((part) => (
            <tr key={part.period} className="border-line border-t tabular-nums">
              <td className="py-1">{periodText(part.period, locale)}</td>
              <td>{percentText(part)}</td>
              {tallyFields.map((field) => (
                <td key={field}>{secondsText(part[field], locale)}</td>
              ))}
            </tr>
          ))}
        </PlainTable>
      </details>
    </>
  );
}
