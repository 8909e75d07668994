"use client";
import { useTranslations } from "use-intl";
import { useNodeReports } from "@/components/console/use-node-reports";
import { StateBadge } from "@/components/state/state-badge";
import { Panel } from "@/components/ui/panel";
import { DialogButton } from "@/components/verbs/dialog-button";
import { TARGET_AGENT } from "@/features/storage/iscsi-target/protocol";
import { TargetAccess } from "@/features/storage/iscsi-target/ui/target-access";
import type { ClusterState } from "@/protocol/console-state";

/** The cluster's iSCSI targets with their sessions, also those that other tools set up. */
export function TargetPanels({ cluster }: { cluster: ClusterState }) {
  const t = useTranslations("iscsiTarget");
  const reports = useNodeReports(cluster.id);
  return Object.values(cluster.resources)
    .filter(({ type }) => type === TARGET_AGENT || type === "ocf:heartbeat:iSCSITarget")
    .map(({ name, type, state, since, nodes, parameters }) => {
      const { target = parameters.iqn ?? name, address = "", initiators = "", chap_user: user } = parameters;
      const served = reports
        .find(({ node }) => nodes.includes(node))
        ?.report?.iscsiTargets?.find((each) => each.target === target);
      const isOwn = type === TARGET_AGENT;
      return (
        <Panel
          key={name}
          title={t("title", { target })}
          badge={<StateBadge kind="resource" state={state} since={since} />}
        >
          <ul className="break-words text-ink-soft">
            {isOwn ? (
              <li>
                {t("portal", { address })} · {user ? t("chap", { user }) : t("noChap")}
              </li>
            ) : null}
            {served ? null : <li>{t("sessionsUnknown")}</li>}
            {served?.initiators.map(({ name: initiator, from }) => (
              <li key={initiator}>
                {t(from.length > 0 ? "loggedIn" : "loggedOut", {
                  initiator,
                  from: from.join(", "),
                  node: nodes.join(", "),
                })}
              </li>
            ))}
          </ul>
          {isOwn ? (
            <DialogButton
              kind="target-access"
              element={<TargetAccess clusterId={cluster.id} resource={name} initiators={initiators} />}
            >
              {t("access.action")}
            </DialogButton>
          ) : null}
        </Panel>
      );
    });
}
