"use client";
import { useTranslations } from "use-intl";
import { useNodeReports } from "@/components/console/use-node-reports";
import { Badge } from "@/components/ui/badge";
import { Panel } from "@/components/ui/panel";
import { VerbButton } from "@/components/verbs/verb-button";
import type { ClusterState } from "@/protocol/console-state";

/** On the Storage page: which nodes reach each shared disk. */
export function SharedDiskPanel({ cluster }: { cluster: ClusterState }) {
  const t = useTranslations("sharedDisks.panel");
  if (cluster.sharedDisks.length === 0) return null;
  return (
    <Panel title={t("title")}>
      {cluster.sharedDisks.map(({ name, nodes }) => (
        <p key={name} className="flex flex-wrap items-center gap-2">
          {name}
          {nodes.map(({ node, reaches, lostPaths }) => {
            const tone = reaches === null ? "unknown" : !reaches ? "bad" : lostPaths > 0 ? "warn" : "good";
            return (
              <Badge key={node} tone={tone}>
                {t(`reach.${tone}`, { node })}
              </Badge>
            );
          })}
        </p>
      ))}
      <VerbButton
        id="fence-by-reservations"
        on={{ kind: "storage", clusterId: cluster.id }}
        className="self-start"
      />
    </Panel>
  );
}

/** On the Storage page: each node's ports and iSCSI sessions. */
export function TransportPanel({ cluster }: { cluster: ClusterState }) {
  const t = useTranslations("sharedDisks.panel");
  const nodes = useNodeReports(cluster.id).flatMap(({ node, report }) =>
    report?.iscsi || report?.transports?.length ? [{ node, report }] : [],
  );
  if (nodes.length === 0) return null;
  return (
    <Panel title={t("transports")}>
      {nodes.map(({ node, report: { iscsi, transports } }) => (
        <div key={node} className="break-words text-ink-soft">
          {iscsi ? t("initiator", { node, initiator: iscsi.initiator }) : node}
          {iscsi?.sessions.map(({ target, portal, loggedIn }) => (
            <p key={`${target} ${portal}`} className={loggedIn ? "pl-4" : "pl-4 text-bad"}>
              {t(loggedIn ? "loggedIn" : "lost", { target, portal })}
            </p>
          ))}
          <p className="flex flex-wrap gap-1 pl-4">
            {transports?.map(({ kind, name, state, isUp }) => (
              <Badge key={name} tone={isUp ? "good" : "unknown"}>
                {t(`kind.${kind}`)} {name}: {state}
              </Badge>
            ))}
          </p>
        </div>
      ))}
      {nodes.some(({ report }) => report.iscsi?.sessions.length) ? (
        <VerbButton
          id="disconnect-iscsi"
          on={{ kind: "storage", clusterId: cluster.id }}
          className="self-start"
        />
      ) : null}
    </Panel>
  );
}
