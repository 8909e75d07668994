"use client";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { Age } from "@/components/console/age";
import { callApi } from "@/components/console/api-client";
import { Queries } from "@/components/console/queries";
import { useCluster, useIsLive } from "@/components/console/use-console";
import { ProblemView } from "@/components/operation/problem-view";
import { Spinner } from "@/components/ui/spinner";
import { Calendar } from "@/features/availability/model/periods";
import { AvailabilityReport } from "@/features/availability/ui/availability-report";
import { PeriodPicker } from "@/features/availability/ui/period-picker";
import { ServiceCard } from "@/features/availability/ui/service-card";
import { useDeletedNotes } from "@/features/availability/ui/use-deleted-notes";
import { toProblem } from "@/protocol/problem";

const REFRESH_MS = 5000;

/** The availability of a cluster's services in a day, month or year of the browser's time zone. */
export function AvailabilityPage({ clusterId }: { clusterId: string }) {
  const cluster = useCluster(clusterId);
  if (!cluster) return null;
  return (
    <Queries>
      <Content clusterId={clusterId} name={cluster.name} />
    </Queries>
  );
}

function Content({ clusterId, name }: { clusterId: string; name: string }) {
  const t = useTranslations("availability");
  const isLive = useIsLive();
  const deletedNotes = useDeletedNotes();
  const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
  const calendar = new Calendar(timeZone);
  const [period, setPeriod] = useState(() => calendar.periodAt(Date.now(), "month"));
  const today = calendar.periodAt(Date.now(), "day");
  const { data, error } = useQuery({
    queryKey: ["availability", clusterId, period],
    // Nothing is cached or paused: an old "Answers" would be a wrong green light.
    refetchInterval: REFRESH_MS,
    retry: false,
    gcTime: 0,
    networkMode: "always",
    queryFn: ({ signal }) =>
      callApi("getAvailability", { params: { id: clusterId }, query: { period, timeZone }, signal }),
  });
  return (
    <div className="flex h-full flex-col overflow-auto bg-surface">
      <header className="flex flex-wrap items-center gap-2 border-line border-b px-3 py-1.5">
        <h1 className="mr-auto font-semibold text-[15px]">{t("title", { name })}</h1>
        {data ? <AvailabilityReport name={name} availability={data} /> : null}
      </header>
      <div className="flex flex-col gap-3 p-3">
        <PeriodPicker period={period} today={today} onChange={setPeriod} />
        {error ? <ProblemView problem={toProblem(error)} /> : null}
        {data || error ? null : <Spinner />}
        {(data ? deletedNotes(data) : []).map((note) => (
          <p key={note} className="text-warn">
            {note}
          </p>
        ))}
        {data?.services.length === 0 ? <p>{t("noGroups")}</p> : null}
        {data?.services.map((service) => (
          <ServiceCard
            key={service.group}
            clusterId={clusterId}
            service={error || !isLive ? { ...service, status: "unknown" } : service}
            onPeriod={setPeriod}
          />
        ))}
        {data ? (
          <p className="text-ink-soft text-xs">
            {t("method")} {t("zoneAndAge", { timeZone })} <Age at={data.at} />
          </p>
        ) : null}
      </div>
    </div>
  );
}
