"use client";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { OperationForm } from "@/components/dialogs/operation-form";
import { Choice } from "@/components/ui/choice";
import { VerbButton } from "@/components/verbs/verb-button";
import { withServers } from "@/features/load-balancing/model/with-servers";
import type { Farm } from "@/features/load-balancing/protocol";
import type { FarmSettings } from "@/features/load-balancing/protocol-settings";
import { CheckFields, ServerChoice } from "@/features/load-balancing/ui/farm-fields";
import { RuleList } from "@/features/load-balancing/ui/rule-fields";
import type { ClusterState } from "@/protocol/console-state";

/** Both as they were when the dialog opened: the console refuses a change that is based on an older revision. */
export interface FarmProps {
  cluster: ClusterState;
  farm: Farm;
}

const targetOf = ({ cluster, farm }: FarmProps) => ({ clusterId: cluster.id, resource: farm.resource });
const changeOf = (props: FarmProps, settings: FarmSettings) =>
  ({ type: "farm.change", ...targetOf(props), expectedRevision: props.cluster.revision, settings }) as const;

export function FarmProperties(props: FarmProps) {
  const t = useTranslations("farms.properties");
  const { cluster, farm } = props;
  const [settings, setSettings] = useState(farm.settings);
  const nodes = [...new Set([...farm.settings.servers, ...Object.keys(cluster.nodes)])];
  return (
    <OperationForm
      title={t("title", { name: farm.name })}
      action={t("action")}
      width="large"
      draft={changeOf(props, settings)}
    >
      <ServerChoice
        field="settings.servers"
        nodes={nodes}
        chosen={settings.servers}
        onChange={(servers) => setSettings(withServers(settings, servers))}
      />
      <RuleList settings={settings} onChange={setSettings} />
      <CheckFields cluster={cluster} settings={settings} onChange={setSettings} />
    </OperationForm>
  );
}

export function AddServer(props: FarmProps) {
  const t = useTranslations("farms.add");
  const { cluster, farm } = props;
  const { servers } = farm.settings;
  const others = Object.keys(cluster.nodes).filter((each) => !servers.includes(each));
  const [node, setNode] = useState(others[0]);
  return (
    <OperationForm
      title={t("title", { name: farm.name })}
      action={t("action")}
      draft={node ? changeOf(props, withServers(farm.settings, [...servers, node])) : null}
    >
      <p>{t(node ? "text" : "none")}</p>
      {node ? (
        <Choice label={t("node")} options={others} value={node} onChange={setNode} />
      ) : (
        <VerbButton id="add-node" className="self-start" on={{ kind: "cluster", clusterId: cluster.id }} />
      )}
    </OperationForm>
  );
}

export function RemoveServer({ node, ...props }: FarmProps & { node: string }) {
  const t = useTranslations("farms");
  const { settings, holder } = props.farm;
  const left = withServers(
    settings,
    settings.servers.filter((each) => each !== node),
  );
  const isNeeded =
    left.servers.length < 2 ||
    left.rules.some(({ routes }) => routes.some(({ servers }) => servers.length === 0));
  return (
    <OperationForm
      title={t("remove.title", { node })}
      action={t("remove.action")}
      danger
      draft={isNeeded ? null : changeOf(props, left)}
    >
      <p>{t(isNeeded ? "remove.needed" : "remove.text", { node })}</p>
      {node === holder && !isNeeded ? <p className="text-warn">{t("remove.holder", { node })}</p> : null}
    </OperationForm>
  );
}

export function DrainServer({
  node,
  verb,
  ...props
}: FarmProps & { node: string; verb: "drain" | "resume" }) {
  const t = useTranslations("farms");
  const { holder, name } = props.farm;
  return (
    <OperationForm
      title={t(`${verb}.title`, { node })}
      action={t(`${verb}.action`)}
      draft={{ type: `farm.${verb}`, ...targetOf(props), node }}
    >
      <p>{t(`${verb}.text`, { node })}</p>
      {node === holder && verb === "drain" ? (
        <p className="text-warn">{t("drain.holder", { node, name })}</p>
      ) : null}
    </OperationForm>
  );
}

export function DeleteFarm(props: FarmProps) {
  const t = useTranslations("farms.delete");
  const { name, address } = props.farm;
  return (
    <OperationForm
      title={t("title", { name })}
      action={t("action")}
      danger
      draft={{ type: "farm.delete", ...targetOf(props) }}
    >
      <p>{t("text", { address })}</p>
    </OperationForm>
  );
}
