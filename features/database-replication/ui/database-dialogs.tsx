"use client";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { useCluster } from "@/components/console/use-console";
import { OperationForm } from "@/components/dialogs/operation-form";
import { ReasonForm } from "@/components/dialogs/reason-form";
import { useInstant } from "@/components/i18n/use-instant";
import { Choice } from "@/components/ui/choice";
import { Checkbox } from "@/components/ui/field";
import { ASYNCHRONOUS_LOSS_SECONDS, type ReplicatedDatabase } from "@/features/database-replication/protocol";
import { ModeChoice } from "@/features/database-replication/ui/database-fields";

interface Props {
  clusterId: string;
  resource: string;
}
type Copy = ReplicatedDatabase["copies"][number];

const useDatabase = ({ clusterId, resource }: Props) =>
  useCluster(clusterId)?.databases.find(({ name }) => name === resource);

/** A choice among the suitable nodes, or the text `none`. */
function useCopyChoice(
  props: Props,
  none: string,
  suits: (copy: Copy, database: ReplicatedDatabase) => boolean,
) {
  const t = useTranslations("databases.panel");
  const database = useDatabase(props);
  const [chosen, choose] = useState("");
  const copies = database?.copies.filter((each) => suits(each, database)) ?? [];
  const copy = copies.find(({ node }) => node === chosen) ?? copies[0];
  const field = copy ? (
    <Choice label={t("node")} options={copies.map(({ node }) => node)} value={copy.node} onChange={choose} />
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
  const instant = useInstant();
  const [acceptedFor, accept] = useState<string | null>(null);
  const { copy, field } = useCopyChoice(
    props,
    t("none"),
    ({ report }, { state }) => state === "no-primary" && report?.role === "standby",
  );
  const currentAt = copy?.report?.currentAt;
  return (
    <ReasonForm
      title={t("title")}
      action={t("action")}
      draft={(reason) =>
        copy?.node === acceptedFor
          ? { type: "database.promote", ...props, node: copy.node, acceptLoss: true, reason }
          : null
      }
    >
      <p>{t("text")}</p>
      {field}
      {copy ? (
        <Checkbox
          label={
            currentAt
              ? t("accept", { at: instant(currentAt - ASYNCHRONOUS_LOSS_SECONDS * 1000) })
              : t("acceptUnknown")
          }
          checked={copy.node === acceptedFor}
          onChange={(event) => accept(event.target.checked ? copy.node : null)}
        />
      ) : null}
    </ReasonForm>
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

export function RemoveReplication(props: Props) {
  const t = useTranslations("databases.delete");
  return (
    <OperationForm
      title={t("title")}
      action={t("action")}
      danger
      draft={{ type: "database.delete", ...props }}
    >
      <p>{t("text", { name: props.resource })}</p>
    </OperationForm>
  );
}
