"use client";
import { useQuery } from "@tanstack/react-query";
import { useTranslations } from "use-intl";
import { Age } from "@/components/console/age";
import { callApi } from "@/components/console/api-client";
import { moveGroupDialog } from "@/components/groups/move-group-dialog";
import { useInstant } from "@/components/i18n/use-instant";
import { usePhrase } from "@/components/i18n/use-phrase";
import { ProblemView } from "@/components/operation/problem-view";
import { StateBadge } from "@/components/state/state-badge";
import { Button } from "@/components/ui/button";
import { PlainTable } from "@/components/ui/plain-table";
import { Spinner } from "@/components/ui/spinner";
import { openDialog } from "@/components/verbs/dialog-request";
import { lazyDialog } from "@/components/verbs/lazy-dialog";
import { useRoleReason } from "@/components/verbs/use-role-reason";
import { VerbButton } from "@/components/verbs/verb-button";
import type { GroupUse } from "@/features/planning/protocol-standby";
import { OutlookCard } from "@/features/planning/ui/outlook-card";
import type { ClusterState } from "@/protocol/console-state";
import { toProblem } from "@/protocol/problem";

const endPairDialog = lazyDialog("pair-applications", () =>
  import("@/features/planning/ui/pair-dialogs").then((m) => m.EndPair),
);

/** The pairs of a cluster, and whether each home could run both applications. */
export function StandbyPairs({ cluster }: { cluster: ClusterState }) {
  const t = useTranslations("mutualStandby");
  const text = usePhrase();
  const instant = useInstant();
  const { id: clusterId, revision } = cluster;
  const mayChange = !useRoleReason("configuration.change", clusterId);
  const { data, error } = useQuery({
    queryKey: ["mutual-standby", clusterId, revision],
    queryFn: ({ signal }) => callApi("getMutualStandby", { params: { id: clusterId }, signal }),
    refetchInterval: 3000,
    retry: false,
  });
  if (error) return <ProblemView problem={toProblem(error)} />;
  if (!data) return <Spinner />;
  return (
    <>
      <p>{t("intro")}</p>
      <VerbButton id="pair-applications" on={{ kind: "cluster", clusterId }} className="self-start" />
      {data.pairs.map(({ groups, conflicts, nodes }) => (
        <section
          key={groups.join()}
          aria-label={groups.join(" ⇄ ")}
          className="flex flex-col gap-2 rounded-md border border-line p-3"
        >
          <div className="flex items-center justify-between gap-2">
            <h2 className="font-semibold">{groups.join(" ⇄ ")}</h2>
            <Button
              disabled={!mayChange}
              onClick={() => openDialog(endPairDialog({ clusterId, revision, group: groups[0] ?? "" }))}
            >{`${t("end")}…`}</Button>
          </div>
          {conflicts.map((each) => (
            <p key={each.fallback} className="text-warn">
              {text(each)}
            </p>
          ))}
          <PlainTable
            headings={[t("application"), t("home"), t("now"), t("memoryMib"), t("cpuPercent"), t("ports")]}
          >
            {groups.map((name) => (
              <GroupRow
                key={name}
                cluster={cluster}
                name={name}
                use={data.groups.find((each) => each.name === name)}
              />
            ))}
          </PlainTable>
          <div className="grid gap-3 md:grid-cols-2">
            {nodes.map((outlook) => (
              <OutlookCard
                key={outlook.node}
                outlook={outlook}
                node={cluster.nodes[outlook.node]}
                hasConflicts={conflicts.length > 0}
              />
            ))}
          </div>
        </section>
      ))}
      <p className="text-ink-soft">
        {data.pairs.length === 0
          ? t("none")
          : data.measured && (
              <>
                {t("measured", { from: instant(data.measured.from) })} <Age ago at={data.measured.to} />
              </>
            )}
      </p>
    </>
  );
}

function GroupRow({
  cluster,
  name,
  use,
}: {
  cluster: ClusterState;
  name: string;
  use: GroupUse | undefined;
}) {
  const t = useTranslations("mutualStandby");
  const mayMove = !useRoleReason("group.move", cluster.id);
  const group = cluster.groups[name];
  const home = group?.preferredOwners[0];
  const ports = use?.ports.map(
    ({ address, port, protocol }) =>
      `${address.includes(":") ? `[${address}]` : address}:${port}/${protocol}`,
  );
  return (
    <tr className="border-line border-t">
      <th scope="row" className="py-2 font-medium">
        {name}
      </th>
      <td>{home ?? "–"}</td>
      <td>
        <StateBadge kind="group" state={group?.state ?? "unknown"} /> {group?.owner}
      </td>
      <td>{use?.memoryMib ?? t("verdict.unknown")}</td>
      <td>{use?.cpuPercent ?? t("verdict.unknown")}</td>
      <td>{ports ? [...new Set(ports)].join(", ") || "–" : t("verdict.unknown")}</td>
      <td className="text-right">
        {home && group.owner && group.owner !== home ? (
          <Button
            disabled={!mayMove}
            onClick={() => openDialog(moveGroupDialog({ clusterId: cluster.id, group: name, node: home }))}
          >
            {t("moveHome")}
          </Button>
        ) : null}
      </td>
    </tr>
  );
}
