"use client";
import { useQuery } from "@tanstack/react-query";
import { useTranslations } from "use-intl";
import { callApi } from "@/components/console/api-client";
import { ProblemView } from "@/components/operation/problem-view";
import { StateBadge } from "@/components/state/state-badge";
import { Badge } from "@/components/ui/badge";
import { PlainTable } from "@/components/ui/plain-table";
import { Spinner } from "@/components/ui/spinner";
import { VerbButton } from "@/components/verbs/verb-button";
import { measures } from "@/features/planning/protocol-priorities";
import { isInstanceOf } from "@/protocol/clone-instance";
import type { ClusterState } from "@/protocol/console-state";
import { toProblem } from "@/protocol/problem";

/** Priorities, needs and capacities, and what the scheduler would keep if a node failed now. */
export function PriorityTables({ cluster }: { cluster: ClusterState }) {
  const t = useTranslations("priorities");
  const { data, error } = useQuery({
    queryKey: ["priorities", cluster.id, cluster.revision],
    queryFn: ({ signal }) => callApi("getPriorities", { params: { id: cluster.id }, signal }),
  });
  if (error) return <ProblemView problem={toProblem(error)} />;
  if (!data) return <Spinner />;
  const up = data.nodes.map(({ name }) => name).filter((name) => cluster.nodes[name]?.state === "up");
  const failing = up.length > 1 ? up : [];
  const amounts = measures.map((each) => t(each));
  return (
    <>
      <p>{t("intro")}</p>
      <VerbButton
        id="set-priorities"
        on={{ kind: "cluster", clusterId: cluster.id }}
        className="self-start"
      />
      <h2 className="font-semibold">{t("needs")}</h2>
      <PlainTable
        headings={[
          t("group"),
          t("priority"),
          ...amounts,
          t("now"),
          ...failing.map((node) => t("without", { node })),
        ]}
      >
        {data.groups.map(({ name, priority, needs }) => (
          <tr key={name} className="border-line border-t">
            <th scope="row" className="py-1.5 font-medium">
              {name}
            </th>
            <td>{priority}</td>
            {measures.map((each) => (
              <td key={each}>{needs[each] || "–"}</td>
            ))}
            <td>
              <StateBadge kind="group" state={cluster.groups[name]?.state ?? "unknown"} />{" "}
              {cluster.groups[name]?.nodes.join(", ")}
            </td>
            {failing.map((node) => (
              <td key={node}>
                <Outlook cluster={cluster} group={name} lost={node} />
              </td>
            ))}
          </tr>
        ))}
      </PlainTable>
      <p className="text-ink-soft text-xs">{t(data.groups.length === 0 ? "noGroups" : "simulated")}</p>
      <h2 className="font-semibold">{t("capacities")}</h2>
      <PlainTable headings={[t("node"), ...amounts]}>
        {data.nodes.map(({ name, capacity }) => (
          <tr key={name} className="border-line border-t">
            <th scope="row" className="py-1.5 font-medium">
              {name}
            </th>
            {measures.map((each) => (
              <td key={each}>{capacity?.[each] ?? t("notSet")}</td>
            ))}
          </tr>
        ))}
      </PlainTable>
    </>
  );
}

/** All cells of a column share one simulation. */
function Outlook({ cluster, group, lost }: { cluster: ClusterState; group: string; lost: string }) {
  const t = useTranslations("priorities");
  const situation = [
    cluster.epoch,
    cluster.failures.length,
    Object.values(cluster.nodes).map(({ state }) => state),
    Object.values(cluster.groups).map(({ nodes }) => nodes),
  ];
  const { data, error } = useQuery({
    queryKey: ["node-lost", cluster.id, lost, situation],
    queryFn: ({ signal }) =>
      callApi("simulate", {
        params: { id: cluster.id },
        body: { change: { type: "failures", nodes: [lost], resources: [] } },
        signal,
      }),
    retry: false,
  });
  if (error) return <Badge tone="unknown">{t("unknown")}</Badge>;
  if (!data) return <Spinner />;
  const last = cluster.groups[group]?.resources.at(-1) ?? group;
  const nodes = Object.entries(data.outcome)
    .flatMap(([id, on]) => (isInstanceOf(id, last) ? on : []))
    .filter((node) => node !== lost);
  return nodes.length > 0 ? (
    <Badge tone="good">{t("runs", { nodes: nodes.join(", ") })}</Badge>
  ) : (
    <Badge tone="warn">{t("stops")}</Badge>
  );
}
