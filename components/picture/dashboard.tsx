"use client";
import dynamic from "next/dynamic";
import { useTranslations } from "use-intl";
import { adoptClusterDialog } from "@/components/adopt/adopt-cluster-dialog";
import { foundClusters } from "@/components/adopt/found-clusters";
import { AttentionList } from "@/components/attention/attention-list";
import { useConsole } from "@/components/console/use-console";
import { usePhrase } from "@/components/i18n/use-phrase";
import { OperationLine } from "@/components/operation/operation-view";
import { ClusterCards } from "@/components/picture/cluster-cards";
import { MANY_CLUSTERS, worstClusterFirst } from "@/components/picture/cluster-search";
import { ManyClusters } from "@/components/picture/many-clusters";
import { addressOf } from "@/components/place/place";
import { StateBadge } from "@/components/state/state-badge";
import { Button } from "@/components/ui/button";
import { Link } from "@/components/ui/link";
import { Tooltip } from "@/components/ui/tooltip";
import { openDialog } from "@/components/verbs/dialog-request";
import { useRoleReason } from "@/components/verbs/use-role-reason";
import { VerbButton } from "@/components/verbs/verb-button";
import { uiFeatures } from "@/features/ui";
import { type ConsoleState, serverName } from "@/protocol/console-state";
import { mergedParts } from "@/protocol/feature-list";
import type { Operation } from "@/protocol/operation";

/** Only an empty console shows it. */
const FirstJoinLine = dynamic(() =>
  import("@/components/servers/first-join-line").then((m) => m.FirstJoinLine),
);

const hints = Object.entries(mergedParts(uiFeatures, "dashboardHints")).map(([name, load]) => ({
  name,
  Hint: dynamic(load),
}));

/** Clusters on joined servers that the console does not manage yet. */
function FoundClusters({ state }: { state: ConsoleState }) {
  const t = useTranslations("dashboard");
  const dialogs = useTranslations("dialogs");
  const notAllowed = useRoleReason("cluster.adopt", null);
  const found = foundClusters(state);
  if (found.length === 0) return null;
  return (
    <section className="mt-4">
      <h2 className="font-semibold">{t("found")}</h2>
      <p className="mb-2 text-ink-soft">{t("foundText")}</p>
      <ul className="flex flex-wrap gap-3">
        {found.map(({ id, name, servers }) => (
          <li
            key={id}
            className="flex items-center gap-3 rounded-md border border-line-strong bg-surface px-3 py-2"
          >
            <strong>{name || dialogs("adopt.nameless")}</strong>
            <span>{servers.map((server) => server.name).join(", ")}</span>
            <Tooltip text={notAllowed}>
              <Button
                aria-disabled={notAllowed !== null}
                onClick={() => notAllowed ?? openDialog(adoptClusterDialog({ cluster: id }))}
              >
                {t("adopt")}
              </Button>
            </Tooltip>
          </li>
        ))}
      </ul>
    </section>
  );
}

/** The clusters, worst first; then free servers and what was asked last. */
export function Dashboard() {
  const t = useTranslations("dashboard");
  const phrase = usePhrase();
  const state = useConsole((all) => all);
  if (!state) return null;
  const clusters = Object.values(state.clusters).sort(worstClusterFirst);
  const witnesses = clusters.map(({ witness }) => witness?.decided?.serverId);
  const free = Object.values(state.servers)
    .filter((server) => !server.clusterId && !server.report?.existingCluster.corosyncConf)
    .filter((server) => !witnesses.includes(server.id))
    .sort((a, b) => a.hostname.localeCompare(b.hostname));
  const recent = Object.values(state.operations)
    .sort((a, b) => b.requestedAt - a.requestedAt)
    .slice(0, 5);
  return (
    <div className="h-full overflow-auto p-4">
      <h1 className="sr-only">{t("title")}</h1>
      {Object.keys(state.servers).length === 0 ? (
        <section className="mx-auto mt-10 flex max-w-2xl flex-col gap-3 rounded-md border border-line bg-surface p-6">
          <h2 className="font-semibold text-lg">{t("empty")}</h2>
          <FirstJoinLine />
        </section>
      ) : null}
      {clusters.length > MANY_CLUSTERS ? (
        <ManyClusters clusters={clusters} ofConsole={state.attention} />
      ) : (
        <>
          <AttentionList clusters={clusters} ofConsole={state.attention} />
          <ClusterCards clusters={clusters} />
        </>
      )}
      {clusters.length > 0 ? hints.map(({ name, Hint }) => <Hint key={name} />) : null}
      <FoundClusters state={state} />
      {free.length > 0 ? (
        <section aria-label={t("unclustered")} className="mt-4">
          <h2 className="mb-2 flex flex-wrap items-center gap-3 font-semibold">
            {t("unclustered")}
            <VerbButton id="new-cluster" look="primary" />
            <VerbButton id="join-server" />
          </h2>
          {clusters.length === 0 ? <p className="mb-2 text-ink-soft">{t("runsAlready")}</p> : null}
          <ul className="flex flex-wrap gap-3">
            {free.map((server) => (
              <li key={server.id}>
                <Link
                  href={addressOf({ kind: "server", id: server.id })}
                  className="flex items-center gap-3 rounded-md border border-line-strong bg-surface px-3 py-2 hover:border-accent"
                >
                  <strong>{serverName(server)}</strong>
                  <StateBadge
                    kind="server"
                    state={server.connection}
                    reason={server.reason ? phrase(server.reason) : null}
                  />
                </Link>
              </li>
            ))}
          </ul>
        </section>
      ) : null}
      {recent.length > 0 ? (
        <section className="mt-4">
          <h2 className="mb-2 font-semibold">{t("recent")}</h2>
          <ul className="flex flex-col gap-2">
            {recent.map((each) => (
              <li key={each.id}>
                <OperationLine operation={each} isRetried={recent.some((other) => isRetryOf(each, other))} />
              </li>
            ))}
          </ul>
        </section>
      ) : null}
    </div>
  );
}

const isRetryOf = (first: Operation, other: Operation): boolean =>
  other.requestedAt > first.requestedAt &&
  other.type === first.type &&
  other.clusterId === first.clusterId &&
  other.subject === first.subject;
