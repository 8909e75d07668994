"use client";
import { useTranslations } from "use-intl";
import { useNodeReports } from "@/components/console/use-node-reports";
import { Badge } from "@/components/ui/badge";
import { Panel } from "@/components/ui/panel";
import { VerbButton } from "@/components/verbs/verb-button";
import type { ClusterState } from "@/protocol/console-state";

/** Each node's ports and iSCSI sessions. */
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
