"use client";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { HOUR_MS } from "@/common/time-units";
import { Age } from "@/components/console/age";
import { callApi } from "@/components/console/api-client";
import { Queries } from "@/components/console/queries";
import { useCluster } from "@/components/console/use-console";
import { ProblemView } from "@/components/operation/problem-view";
import { addressOf } from "@/components/place/place";
import { Button } from "@/components/ui/button";
import { Link } from "@/components/ui/link";
import { Spinner } from "@/components/ui/spinner";
import { GAP_FROM_MS } from "@/features/performance/protocol";
import { LoadCharts } from "@/features/performance/ui/load-charts";
import { toProblem } from "@/protocol/problem";

const REFRESH_MS = 20_000;

/** Processor, memory, disks and network of one node in the last day. */
export function PerformancePage({ clusterId, node: asked }: { clusterId: string; node?: string }) {
  const t = useTranslations("nodePerformance");
  const cluster = useCluster(clusterId);
  const [hours, setHours] = useState(24);
  if (!cluster) return null;
  const nodes = Object.keys(cluster.nodes).sort();
  const node = asked ?? nodes[0] ?? "";
  return (
    <div className="flex h-full flex-col overflow-auto bg-surface">
      <header className="flex flex-wrap items-center gap-2 border-line border-b px-3 py-1.5">
        <h1 className="font-semibold text-[15px]">{t("title", { name: cluster.name })}</h1>
        <nav aria-label={t("nodes")} className="mr-auto flex flex-wrap gap-1">
          {nodes.map((name) => (
            <Link
              key={name}
              href={addressOf({ kind: "performance", clusterId, node: name })}
              aria-current={name === node ? "page" : undefined}
              className="rounded px-2 py-1 hover:bg-hover aria-[current]:bg-accent-soft aria-[current]:font-semibold"
            >
              {name}
            </Link>
          ))}
        </nav>
        {[1, 6, 24].map((each) => (
          <Button
            key={each}
            look={each === hours ? "primary" : undefined}
            aria-pressed={each === hours}
            onClick={() => setHours(each)}
          >
            {t("hours", { count: each })}
          </Button>
        ))}
      </header>
      <div className="flex flex-col gap-3 p-3">
        <Queries>
          <NodeLoad clusterId={clusterId} node={node} hours={hours} />
        </Queries>
      </div>
    </div>
  );
}

function NodeLoad({ clusterId, node, hours }: { clusterId: string; node: string; hours: number }) {
  const t = useTranslations("nodePerformance");
  const { data, error } = useQuery({
    queryKey: ["performance", clusterId, node],
    refetchInterval: REFRESH_MS,
    retry: false,
    queryFn: ({ signal }) => callApi("getNodePerformance", { params: { id: clusterId, name: node }, signal }),
  });
  if (error) return <ProblemView problem={toProblem(error)} />;
  if (!data) return <Spinner />;
  const last = data.samples.at(-1);
  if (!last) return <p>{t("none", { node })}</p>;
  const isStale = data.at - last.at > GAP_FROM_MS;
  return (
    <>
      <p className={isStale ? "text-warn" : "text-ink-soft"}>
        {isStale ? t("stale", { node }) : t("fresh")} <Age at={last.at} />
      </p>
      <LoadCharts samples={data.samples} last={last} from={data.at - hours * HOUR_MS} to={data.at} />
    </>
  );
}
