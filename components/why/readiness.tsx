"use client";
import { useQuery } from "@tanstack/react-query";
import { CircleCheck, CircleX, TriangleAlert } from "lucide-react";
import { useTranslations } from "use-intl";
import { callApi } from "@/components/console/api-client";
import { Queries } from "@/components/console/queries";
import { useCluster } from "@/components/console/use-console";
import { usePhrase } from "@/components/i18n/use-phrase";
import { maintenanceOver } from "@/components/state/maintenance-over";
import { Spinner } from "@/components/ui/spinner";
import { failuresLeft } from "@/components/why/failures-left";
import type { ClusterState } from "@/protocol/console-state";
import { dataGapOf } from "@/protocol/data-gap";

type Group = ClusterState["groups"][string];

/**
 * Whether another node would take a group over if its owner failed now, and how often that goes well: asked of the
 * scheduler on the live cluster.
 */
export function Readiness({ clusterId, group }: { clusterId: string; group: Group }) {
  const t = useTranslations("why");
  const { owner } = group;
  const cluster = useCluster(clusterId);
  const maintained = cluster ? maintenanceOver(cluster, group) : null;
  if (owner === null || group.resources.length === 0) return <span>{t("nothingToFailOver")}</span>;
  if (maintained)
    return (
      <span data-readiness="no" className="inline-flex items-center gap-1 text-bad">
        <CircleX size={14} className="shrink-0" aria-hidden /> {t(`inMaintenance.${maintained}`)}
      </span>
    );
  return (
    <Queries>
      <Asked clusterId={clusterId} group={group} owner={owner} />
    </Queries>
  );
}

function Asked({ clusterId, group, owner }: { clusterId: string; group: Group; owner: string }) {
  const t = useTranslations("why");
  const cluster = useCluster(clusterId);
  const text = usePhrase();
  // Asks again when the configuration, a node's state or a fail count changes.
  const nodes = Object.values(cluster?.nodes ?? {}).map(({ name, state }) => `${name} ${state}`);
  const failures = group.resources.map((name) => cluster?.resources[name]?.failCounts ?? []);
  const { data, isError } = useQuery({
    queryKey: ["readiness", clusterId, owner, group.name, cluster?.epoch, nodes.join(), failures],
    queryFn: () =>
      failuresLeft(group.resources, owner, (nodes) =>
        callApi("simulate", {
          params: { id: clusterId },
          body: { change: { type: "failures", nodes, resources: [] } },
        }),
      ),
    retry: false,
    staleTime: 30_000,
  });
  if (isError) return <span>{t("unknown")}</span>;
  if (!data) return <Spinner />;
  const [next] = data.successors;
  const dataGap = next && dataGapOf(cluster?.dataGaps ?? [], group.name, next);
  if (next === undefined || dataGap)
    return (
      <span data-readiness="no" className="inline-flex items-center gap-1 text-bad">
        <CircleX size={14} className="shrink-0" aria-hidden />{" "}
        {dataGap ? text(dataGap) : t("notTaken", { owner, resources: (data.stopped ?? []).join(", ") })}
      </span>
    );
  // The scheduler does not know whether the service would work there.
  const isAtRisk = cluster?.attention.some(
    ({ level, about }) => level === "at-risk" && about.kind === "group" && about.name === group.name,
  );
  const Icon = isAtRisk ? TriangleAlert : CircleCheck;
  return (
    <span data-readiness={isAtRisk ? "at-risk" : "yes"} className="flex flex-col">
      <span className={`inline-flex items-center gap-1 ${isAtRisk ? "text-warn" : "text-good"}`}>
        <Icon size={14} className="shrink-0" aria-hidden />{" "}
        {t(isAtRisk ? "takenAtRisk" : "taken", { node: next, owner })}
      </span>
      <span className="text-ink-soft" data-failures-left={data.successors.length}>
        {t(data.stopped === null ? "outlivesAtLeast" : "outlives", {
          count: data.successors.length,
          nodes: data.successors.join(" → "),
        })}
      </span>
    </span>
  );
}
