"use client";
import type { ReactNode } from "react";
import { useLocale, useTranslations } from "use-intl";
import { useInstant } from "@/components/i18n/use-instant";
import { addressOf } from "@/components/place/place";
import { Link } from "@/components/ui/link";
import { PlainTable } from "@/components/ui/plain-table";
import { secondsText } from "@/features/availability/model/figures";
import { type Interval, MOST_LISTED, type ServiceAvailability } from "@/features/availability/protocol";
import { durationText } from "@/protocol/duration-text";

/** Longer lists are collapsed at first. */
const OPEN_UP_TO = 10;

/** A service's outages, each with a link to its cause, and the gaps in its measurement. */
export function Interruptions({ clusterId, service }: { clusterId: string; service: ServiceAvailability }) {
  const t = useTranslations("availability");
  const locale = useLocale();
  const { group, outages, outageCount, gaps, gapCount } = service;
  const headings = [t("column.from"), t("column.to"), t("column.duration")];
  const about = { kind: "group", name: group } as const;
  return (
    <>
      {outageCount === 0 ? null : (
        <details data-outages open={outageCount <= OPEN_UP_TO}>
          <summary className="cursor-pointer font-medium">{t("outages", { count: outageCount })}</summary>
          <PlainTable headings={[...headings, t("column.counted"), t("column.cause")]}>
            {outages.map(({ from, to, countedMs, incident, operation, exactMs }) => (
              <Row key={from} from={from} to={to} ms={exactMs}>
                <td>{countedMs === 0 ? t("planned") : secondsText(countedMs, locale)}</td>
                <td>
                  <Link
                    className="underline underline-offset-2"
                    href={addressOf(
                      operation
                        ? { kind: "operation", id: operation }
                        : { kind: "history", clusterId, ...(incident === null ? { about } : { incident }) },
                    )}
                  >
                    {incident === null
                      ? t(operation ? "duringOperation" : "noIncident")
                      : t("incident", { id: String(incident) })}
                  </Link>
                </td>
              </Row>
            ))}
          </PlainTable>
        </details>
      )}
      {gapCount === 0 ? null : (
        <details data-gaps>
          <summary className="cursor-pointer font-medium">{t("gaps", { count: gapCount })}</summary>
          <PlainTable headings={headings}>
            {gaps.map((gap) => (
              <Row key={gap.from} {...gap} />
            ))}
          </PlainTable>
        </details>
      )}
      {Math.max(outageCount, gapCount) > MOST_LISTED ? (
        <p>{t("newestOnly", { count: MOST_LISTED })}</p>
      ) : null}
    </>
  );
}

function Row({ from, to, ms = to - from, children }: Interval & { ms?: number; children?: ReactNode }) {
  const instant = useInstant();
  const locale = useLocale();
  return (
    <tr className="border-line border-t tabular-nums">
      <td className="py-1">{instant(from)}</td>
      <td>{instant(to)}</td>
      <td>{durationText(ms, locale)}</td>
      {children}
    </tr>
  );
}
