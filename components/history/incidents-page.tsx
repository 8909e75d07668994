"use client";
import { useTranslations } from "use-intl";
import { OlderButton } from "@/components/console/older-button";
import { useIncidents, useOldIncident } from "@/components/history/history-queries";
import { IncidentList } from "@/components/history/incident-list";
import { IncidentView } from "@/components/history/incident-view";
import type { TimeWindow } from "@/components/history/time-window";
import { ProblemView } from "@/components/operation/problem-view";
import { Spinner } from "@/components/ui/spinner";
import { toProblem } from "@/protocol/problem";

/** All incidents, or the one whose address this is. */
export function IncidentsPage({
  clusterId,
  incident,
  onWindow,
  onChoose,
}: {
  clusterId: string;
  incident: number | undefined;
  onWindow: (window: TimeWindow) => void;
  onChoose: (at: number) => void;
}) {
  const t = useTranslations("history");
  const common = useTranslations("common");
  const { data, error, ...older } = useIncidents(clusterId);
  const listed = data?.find(({ id }) => id === incident);
  const isOld = incident !== undefined && data !== undefined && !listed;
  const old = useOldIncident(clusterId, incident ?? 0, isOld);
  const failure = error ?? (isOld ? old.error : null);
  if (failure) return <ProblemView problem={toProblem(failure)} />;
  if (!data || old.isLoading) return <Spinner label={common("loading")} />;
  if (incident === undefined)
    return (
      <>
        <IncidentList clusterId={clusterId} incidents={data} />
        <OlderButton of={older} />
      </>
    );
  const found = listed ?? old.data;
  return found ? (
    <IncidentView
      key={found.id}
      clusterId={clusterId}
      incident={found}
      onWindow={onWindow}
      onChoose={onChoose}
    />
  ) : (
    <p className="p-4 text-ink-soft">{t("noIncident")}</p>
  );
}
