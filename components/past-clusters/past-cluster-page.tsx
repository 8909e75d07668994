"use client";
import { useQuery } from "@tanstack/react-query";
import { useTranslations } from "use-intl";
import { callApi } from "@/components/console/api-client";
import { OlderButton } from "@/components/console/older-button";
import { Queries } from "@/components/console/queries";
import { HistoryList } from "@/components/history/history-list";
import { useHistoryEntries, useIncidents } from "@/components/history/history-queries";
import { OutcomeBadge } from "@/components/history/incident-list";
import { IncidentPhases } from "@/components/history/incident-phases";
import { GroupText, useIncidentTitle } from "@/components/history/incident-text";
import { useExactInstant } from "@/components/history/use-moment-text";
import { ProblemView } from "@/components/operation/problem-view";
import { addressOf } from "@/components/place/place";
import { Button } from "@/components/ui/button";
import { Link } from "@/components/ui/link";
import { Spinner } from "@/components/ui/spinner";
import { toProblem } from "@/protocol/problem";

/** The records of a destroyed or released cluster: last revision, incidents, events and operations. */
export const PastClusterPage = ({ id }: { id: string }) => (
  <Queries>
    <div className="flex h-full flex-col gap-4 overflow-auto p-4">
      <PastCluster id={id} />
    </div>
  </Queries>
);

function PastCluster({ id }: { id: string }) {
  const t = useTranslations("pastClusters");
  const common = useTranslations("common");
  const exact = useExactInstant();
  const { data, error } = useQuery({
    queryKey: ["past-clusters", id],
    queryFn: ({ signal }) => callApi("getPastCluster", { params: { id }, signal }),
  });
  if (error) return <ProblemView problem={toProblem(error)} />;
  if (!data) return <Spinner label={common("loading")} />;
  const { name, ended, endedAt, endedBy, reason, nodes, last } = data;
  return (
    <>
      <header>
        <Link className="underline underline-offset-2" href={addressOf({ kind: "past-clusters" })}>
          {t("title")}
        </Link>
        <h1 className="font-semibold text-lg">{name}</h1>
        <p>{t("endedBy", { how: t(ended), at: exact(endedAt), by: endedBy })}</p>
        {reason ? <p>{reason}</p> : null}
        {nodes.length > 0 ? <p>{t("itsNodes", { nodes: nodes.join(", ") })}</p> : null}
      </header>
      {last ? (
        <section aria-label={t("last", { revision: last.revision })}>
          <h2 className="font-semibold">{t("last", { revision: last.revision })}</h2>
          <TextFile name="corosync.conf" text={last.corosyncConf} />
          <TextFile name="cib.xml" text={last.cib} />
        </section>
      ) : (
        <p className="text-ink-soft">{t("notKept")}</p>
      )}
      {last ? <Incidents id={id} /> : null}
      <Entries id={id} />
    </>
  );
}

const TextFile = ({ name, text }: { name: string; text: string }) => (
  <details>
    <summary className="cursor-pointer">{name}</summary>
    <textarea
      readOnly
      aria-label={name}
      value={text}
      rows={Math.min(24, text.split("\n").length)}
      className="w-full rounded border border-line bg-surface p-2 font-mono text-xs"
    />
  </details>
);

/** Why records are not shown yet. */
function Pending({ data, error }: { data: unknown; error: unknown }) {
  const common = useTranslations("common");
  if (error) return <ProblemView problem={toProblem(error)} />;
  return data ? null : <Spinner label={common("loading")} />;
}

function Incidents({ id }: { id: string }) {
  const t = useTranslations("history");
  const past = useTranslations("pastClusters");
  const exact = useExactInstant();
  const title = useIncidentTitle();
  const { data, error, ...older } = useIncidents(id);
  return (
    <section aria-label={t("incidents")}>
      <h2 className="font-semibold">{t("incidents")}</h2>
      <Pending data={data} error={error} />
      {data?.length === 0 ? <p className="text-ink-soft">{past("noIncidents")}</p> : null}
      {data?.map((incident) => (
        <details key={incident.id}>
          <summary className="cursor-pointer">
            {exact(incident.begin)} · {title(incident)} <OutcomeBadge outcome={incident.outcome} />
          </summary>
          {incident.groups.map((group) => (
            <GroupText key={group.name} group={group} />
          ))}
          <IncidentPhases incident={incident} />
        </details>
      ))}
      <OlderButton of={older} />
    </section>
  );
}

function Entries({ id }: { id: string }) {
  const t = useTranslations("history");
  const past = useTranslations("pastClusters");
  const { data, error, hasNextPage, fetchNextPage, isFetchingNextPage } = useHistoryEntries(id, {});
  const entries = data?.pages.flatMap((page) => page.entries) ?? [];
  return (
    <section aria-label={t("lines")}>
      <h2 className="font-semibold">{t("lines")}</h2>
      <Pending data={data} error={error} />
      {data && entries.length === 0 ? <p className="text-ink-soft">{past("noLines")}</p> : null}
      {entries.length > 0 ? <HistoryList label={t("lines")} entries={entries} /> : null}
      {hasNextPage ? (
        <Button className="m-3" disabled={isFetchingNextPage} onClick={() => void fetchNextPage()}>
          {t("more")}
        </Button>
      ) : null}
    </section>
  );
}
