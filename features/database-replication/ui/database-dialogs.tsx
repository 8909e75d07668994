"use client";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { ChooseCopy } from "@/components/applications/choose-copy";
import { DeleteApplication } from "@/components/applications/delete-application";
import { useDataSet } from "@/components/applications/use-data-set";
import { useCluster } from "@/components/console/use-console";
import { OperationForm } from "@/components/dialogs/operation-form";
import { Choice } from "@/components/ui/choice";
import { canRepair, hazardsOf } from "@/features/database-replication/model/hazards";
import {
  type DatabaseCopy,
  engineNames,
  hasRoomForCopy,
  type ReplicatedDatabase,
} from "@/features/database-replication/protocol";
import { ModeChoice } from "@/features/database-replication/ui/database-fields";
import { HazardList } from "@/features/database-replication/ui/hazard-list";

interface Props {
  clusterId: string;
  resource: string;
}

const useDatabase = ({ clusterId, resource }: Props) =>
  useCluster(clusterId)?.databases.find(({ name }) => name === resource);

/** A choice among the suitable nodes, or the text `none`. */
function useCopyChoice(
  props: Props,
  none: string,
  suits: (copy: DatabaseCopy, database: ReplicatedDatabase) => boolean,
) {
  const t = useTranslations("databases.panel");
  const database = useDatabase(props);
  const [chosen, choose] = useState("");
  const copies = database?.copies.filter((each) => suits(each, database)) ?? [];
  // A rebuild must not begin with the standby that protects the database (L4).
  const proposed = copies.find(({ canTakeOver }) => !canTakeOver) ?? copies[0];
  // Once shown, only the person changes the node.
  if (!chosen && proposed) choose(proposed.node);
  const copy = copies.find(({ node }) => node === chosen);
  const nodes = copies.map(({ node }) => node);
  const field = proposed ? (
    <Choice
      label={t("node")}
      hint={copy ? undefined : t("unsuitable", { node: chosen })}
      options={copy ? nodes : [chosen, ...nodes]}
      value={chosen}
      onChange={choose}
    />
  ) : (
    <p className="text-bad">{none}</p>
  );
  return { copy, field };
}

export function SwitchOver(props: Props) {
  const t = useTranslations("databases.switch");
  const group = useDatabase(props)?.groups[1];
  const { copy, field } = useCopyChoice(props, t("none"), ({ canTakeOver }) => canTakeOver);
  return (
    <OperationForm
      title={t("title")}
      action={t("action")}
      draft={
        copy && group ? { type: "group.move", clusterId: props.clusterId, group, node: copy.node } : null
      }
    >
      <p>{t("text")}</p>
      {field}
    </OperationForm>
  );
}

export function ChangeMode({ clusterId, resource }: Props) {
  const t = useTranslations("databases.mode");
  const current = useDatabase({ clusterId, resource })?.mode;
  const expectedRevision = useCluster(clusterId)?.revision ?? 0;
  const [mode, setMode] = useState(current ?? "synchronous");
  const edits = [{ type: "set-parameters", resource, parameters: { mode } } as const];
  return (
    <OperationForm
      title={t("title")}
      action={t("action")}
      draft={mode === current ? null : { type: "configuration.change", clusterId, expectedRevision, edits }}
    >
      <ModeChoice value={mode} onChange={setMode} />
    </OperationForm>
  );
}

export function ForcePromotion(props: Props) {
  const t = useTranslations("databases.promote");
  const found = useDataSet(props.clusterId, "database", props.resource);
  if (!found) return null;
  return (
    <ChooseCopy
      clusterId={props.clusterId}
      application={found.application.name}
      dataSet={found.dataSet}
      intro={t("text")}
      draft={(node, reason) => ({ type: "database.promote", ...props, node, acceptLoss: true, reason })}
    />
  );
}

export function AddStandby(props: Props) {
  const t = useTranslations("databases.add");
  const database = useDatabase(props);
  const { copy, field } = useCopyChoice(
    props,
    t(database?.primary ? (hasRoomForCopy(database) ? "none" : "twoCopies") : "noPrimary"),
    ({ record }, each) => record === null && each.primary !== null && hasRoomForCopy(each),
  );
  return (
    <OperationForm
      title={t("title")}
      action={t("action")}
      draft={copy ? { type: "database.add-standby", ...props, node: copy.node } : null}
    >
      <p>{t("text")}</p>
      {field}
      {copy && database ? (
        <p className="text-ink-soft">
          {t("effects", { node: copy.node, engine: engineNames[database.engine] })}
        </p>
      ) : null}
    </OperationForm>
  );
}

export function RebuildStandby(props: Props) {
  const t = useTranslations("databases.copy");
  const { copy, field } = useCopyChoice(
    props,
    t("none"),
    ({ node, report }, { primary }) => primary !== null && node !== primary && report !== null,
  );
  return (
    <OperationForm
      title={t("title")}
      action={t("action")}
      danger
      draft={copy ? { type: "database.copy", ...props, node: copy.node } : null}
    >
      <p>{t("text")}</p>
      {field}
    </OperationForm>
  );
}

export function RepairDatabase(props: Props) {
  const t = useTranslations("databases.repair");
  const { copies = [], engine = "" } = useDatabase(props) ?? {};
  const hazards = hazardsOf(copies).filter(({ kind }) => kind !== "unsurveyed");
  const repairs = hazards.filter((hazard) => canRepair(hazard, engine));
  const others = hazards.filter((hazard) => !repairs.includes(hazard));
  return (
    <OperationForm
      title={t("title")}
      action={t("action")}
      draft={repairs.length > 0 ? { type: "database.repair", ...props } : null}
    >
      <HazardList hazards={repairs} />
      <p>{t(repairs.length > 0 ? "text" : "none")}</p>
      {repairs.length > 0 ? <p className="text-ink-soft">{t("effects")}</p> : null}
      {others.length > 0 ? <p>{t("byHand")}</p> : null}
      <HazardList hazards={others} />
    </OperationForm>
  );
}

export function ReleaseLog(props: Props) {
  const t = useTranslations("databases.log");
  return (
    <OperationForm
      title={t("title")}
      action={t("action")}
      danger
      draft={{ type: "database.release-log", ...props }}
    >
      <p>{t("text")}</p>
    </OperationForm>
  );
}

export function RemoveReplication({ clusterId, resource }: Props) {
  // The dialog stays open with the result when the application is gone.
  const [name] = useState(useDataSet(clusterId, "database", resource)?.application.name);
  return name ? <DeleteApplication clusterId={clusterId} name={name} part={name} /> : null;
}
