"use client";
import { useQuery } from "@tanstack/react-query";
import { useLocale, useTranslations } from "use-intl";
import { DAY_MS } from "@/common/time-units";
import { callApi } from "@/components/console/api-client";
import { ageText } from "@/components/console/use-age";
import type { ApplicationProps } from "@/components/feature-ui";
import { addressOf } from "@/components/place/place";
import { Card } from "@/components/ui/card";
import { Link } from "@/components/ui/link";
import { Spinner } from "@/components/ui/spinner";
import { percentText } from "@/features/availability/model/figures";
import { LAST_DAYS, lastDays } from "@/features/availability/model/last-days";
import { Calendar } from "@/features/availability/model/periods";
import { periodText } from "@/features/availability/ui/period-text";
import { TallyBar } from "@/features/availability/ui/tally-bar";

const REFRESH_MS = 30_000;

export function AvailabilityCard({ cluster: { id: clusterId }, application }: ApplicationProps) {
  const t = useTranslations("availability");
  const locale = useLocale();
  const { data, error } = useLastMonths(clusterId);
  if (application.endpoints.length === 0) return null;
  const title = t("lastDays", { days: LAST_DAYS });
  if (error || !data) return <Card title={title}>{error ? t("status.unknown") : <Spinner />}</Card>;
  const { days, total } = lastDays(data.months, application.name, data.today);
  const measuredMs = total.upMs + total.downMs;
  const status = data.months.at(-1)?.services.find(({ group }) => group === application.name)?.status;
  return (
    <Card title={title}>
      <Link
        href={addressOf({ kind: "availability", clusterId })}
        className="self-start font-semibold text-lg tabular-nums underline underline-offset-2"
      >
        {measuredMs > 0 ? percentText(total) : t("tally.gapMs")}
      </Link>
      <div aria-hidden className="flex gap-px">
        {days.map((day) => (
          <span
            key={day.period}
            title={`${periodText(day.period, locale)}: ${percentText(day)}`}
            className="flex-1"
          >
            <TallyBar tally={day} className="h-6" />
          </span>
        ))}
      </div>
      {measuredMs > 0 && total.gapMs > measuredMs / 10 ? (
        <p className="text-ink-soft text-xs">{t("measuredFor", { time: ageText(measuredMs, locale) })}</p>
      ) : null}
      {!status || status === "up" || status === "down" ? null : (
        <p className="text-ink-soft text-xs">{t(`why.${status}`)}</p>
      )}
    </Card>
  );
}

/** The months that the last days are in, the oldest first. */
function useLastMonths(id: string) {
  return useQuery({
    queryKey: ["last-days", id],
    refetchInterval: REFRESH_MS,
    retry: false,
    async queryFn({ signal }) {
      const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
      const calendar = new Calendar(timeZone);
      const now = Date.now();
      const periods = [LAST_DAYS, LAST_DAYS / 2, 0].map((days) =>
        calendar.periodAt(now - days * DAY_MS, "month"),
      );
      const months = await Promise.all(
        [...new Set(periods)].map((period) =>
          callApi("getAvailability", { params: { id }, query: { period, timeZone }, signal }),
        ),
      );
      return { months, today: calendar.periodAt(now, "day") };
    },
  });
}
