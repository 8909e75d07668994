"use client";
import { useQuery } from "@tanstack/react-query";
import { useTranslations } from "use-intl";
import { Age } from "@/components/console/age";
import { callApi } from "@/components/console/api-client";
import { Queries } from "@/components/console/queries";
import { useCluster, useIsLive } from "@/components/console/use-console";
import type { ApplicationProps } from "@/components/feature-ui";
import { ProblemView } from "@/components/operation/problem-view";
import { TimeChart } from "@/components/ui/time-chart";
import { VerbButton } from "@/components/verbs/verb-button";
import type { Farm, LiveFarm } from "@/features/load-balancing/protocol";
import { FarmPanel, figures, figureText } from "@/features/load-balancing/ui/farm-panel";
import type { ClusterState } from "@/protocol/console-state";
import { toProblem } from "@/protocol/problem";

const REFRESH_MS = 2000;
const STALE_MS = 8000;
const CHART_MS = 300_000;

interface Reading {
  at: number;
  farms: LiveFarm[];
}

export function FarmsPage({ clusterId }: { clusterId: string }) {
  const t = useTranslations("farms.page");
  const cluster = useCluster(clusterId);
  if (!cluster) return null;
  return (
    <div className="h-full overflow-auto bg-surface">
      <header className="flex flex-wrap items-center justify-between gap-2 px-4 py-1.5">
        <h1 className="font-semibold text-[15px]">{t("title", { name: cluster.name })}</h1>
        <VerbButton id="new-farm" on={{ kind: "cluster", clusterId }} />
      </header>
      {cluster.farms.length === 0 ? (
        <p className="border-line border-t p-4 text-ink-soft">{t("empty")}</p>
      ) : (
        <Queries>
          <Farms cluster={cluster} farms={cluster.farms} />
        </Queries>
      )}
    </div>
  );
}

/** On the page of a farm. */
export const FarmTab = ({ cluster, application }: ApplicationProps) => (
  <div className="pt-2">
    <Farms cluster={cluster} farms={cluster.farms.filter(({ name }) => application.groups.includes(name))} />
  </div>
);

function Farms({ cluster, farms }: { cluster: ClusterState; farms: readonly Farm[] }) {
  const t = useTranslations("farms.page");
  const isLive = useIsLive();
  const {
    data: readings = [],
    error,
    isStale,
  } = useQuery({
    queryKey: ["farms", cluster.id],
    refetchInterval: REFRESH_MS,
    staleTime: STALE_MS,
    retry: false,
    structuralSharing: false,
    async queryFn({ signal, client, queryKey }): Promise<Reading[]> {
      const reading = await callApi("listFarms", { params: { id: cluster.id }, signal });
      const earlier = client.getQueryData<Reading[]>(queryKey) ?? [];
      return [...earlier.filter(({ at }) => at < reading.at && at > reading.at - CHART_MS), reading];
    },
  });
  const last = readings.at(-1);
  return (
    <>
      <div className="px-4 pb-2 text-ink-soft">
        {error ? <ProblemView problem={toProblem(error)} /> : null}
        {t("measured")} <Age at={last?.at ?? null} ago />
      </div>
      {farms.map((farm) => (
        <FarmPanel
          key={farm.resource}
          cluster={cluster}
          farm={isLive ? farm : unknownFarm(farm)}
          live={isLive && !isStale ? liveOf(last, farm) : undefined}
        >
          {last ? <Charts farm={farm} readings={readings} to={last.at} /> : null}
        </FarmPanel>
      ))}
    </>
  );
}

const unknownFarm = (farm: Farm): Farm => ({
  ...farm,
  state: "unknown",
  holder: null,
  pages: [],
  servers: farm.servers.map((server) => ({ ...server, state: "unknown", reason: null })),
});

const liveOf = (reading: Reading | undefined, { resource }: Farm) =>
  reading?.farms.find((each) => each.resource === resource);

function Charts({ farm, readings, to }: { farm: Farm; readings: Reading[]; to: number }) {
  const t = useTranslations("farms.column");
  return (
    <div className="grid grid-cols-1 gap-3 lg:grid-cols-3">
      {figures.map((figure) => (
        <TimeChart
          key={figure}
          title={t(figure)}
          timeLabel={t("time")}
          samples={readings}
          lines={farm.settings.servers.map((node) => ({
            label: node,
            value: (reading: Reading) => liveOf(reading, farm)?.traffic[node]?.[figure] ?? null,
          }))}
          from={to - CHART_MS}
          to={to}
          gapMs={STALE_MS}
          leastTop={figure === "share" ? 1 : 4}
          text={(value) => figureText(figure, value)}
        />
      ))}
    </div>
  );
}
