"use client";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { useCluster } from "@/components/console/use-console";
import { EditForm } from "@/components/editing/edit-form";
import { Checkbox, Field, Select } from "@/components/ui/field";
import { closeDialog } from "@/components/verbs/dialog-request";
import type { ClusterState } from "@/protocol/console-state";
import { CLUSTER_GROUP } from "@/protocol/definition";
import type { Edit } from "@/protocol/edit";

export function PairApplications({ clusterId }: { clusterId: string }) {
  const cluster = useCluster(clusterId);
  return cluster && <PairForm cluster={cluster} />;
}

interface Side {
  group: string;
  home: string;
}

function PairForm({ cluster }: { cluster: ClusterState }) {
  const t = useTranslations("mutualStandby");
  const groups = Object.values(cluster.groups)
    .filter(
      ({ name, kind, resources, readOnly }) =>
        name !== CLUSTER_GROUP &&
        (kind === "group" || kind === "single") &&
        resources.length > 0 &&
        !readOnly,
    )
    .map(({ name }) => name);
  const nodes = Object.keys(cluster.nodes);
  const ownerOf = (group = "") => cluster.groups[group]?.owner ?? "";
  const [one, setOne] = useState<Side>({
    group: groups[0] ?? "",
    home: ownerOf(groups[0]) || (nodes[0] ?? ""),
  });
  const [other, setOther] = useState<Side>({
    group: groups[1] ?? "",
    home: [ownerOf(groups[1]), ...nodes].find((node) => node && node !== one.home) ?? "",
  });
  const [failsBack, setFailsBack] = useState(false);
  const fault =
    groups.length < 2 || nodes.length < 2
      ? "tooFew"
      : one.group === other.group || one.home === other.home
        ? "same"
        : null;
  const placed = ({ group, home }: Side, standby: string): Edit[] => [
    { type: "set-preferred-owners", group, owners: [home, standby] },
    { type: "set-failback", group, failback: { when: failsBack ? "at-once" : "never" } },
  ];
  const edits: Edit[] = [
    { type: "set-standby-partner", group: one.group, partner: other.group },
    ...placed(one, other.home),
    ...placed(other, one.home),
  ];
  return (
    <EditForm
      title={t("pairTitle")}
      action={t("pair")}
      clusterId={cluster.id}
      revision={cluster.revision}
      edits={fault ? [] : edits}
      onReload={closeDialog}
    >
      <p>{t("intro")}</p>
      <div className="grid gap-3 md:grid-cols-2">
        <Choice
          label={t("first")}
          names={groups}
          value={one.group}
          onChange={(group) => setOne({ ...one, group })}
        />
        <Choice
          label={t("firstHome")}
          names={nodes}
          value={one.home}
          onChange={(home) => setOne({ ...one, home })}
        />
        <Choice
          label={t("second")}
          names={groups}
          value={other.group}
          onChange={(group) => setOther({ ...other, group })}
        />
        <Choice
          label={t("secondHome")}
          names={nodes}
          value={other.home}
          onChange={(home) => setOther({ ...other, home })}
        />
      </div>
      <Checkbox
        label={t("failback")}
        checked={failsBack}
        onChange={(event) => setFailsBack(event.target.checked)}
      />
      <p className="text-ink-soft">{t(failsBack ? "failbackOn" : "failbackOff")}</p>
      {fault ? (
        <p role="alert" className="text-bad">
          {t(fault)}
        </p>
      ) : null}
    </EditForm>
  );
}

const Choice = (props: {
  label: string;
  names: readonly string[];
  value: string;
  onChange: (name: string) => void;
}) => (
  <Field label={props.label}>
    <Select value={props.value} onChange={(event) => props.onChange(event.target.value)}>
      {props.names.map((name) => (
        <option key={name}>{name}</option>
      ))}
    </Select>
  </Field>
);

export function EndPair({
  clusterId,
  revision,
  group,
}: {
  clusterId: string;
  revision: number;
  group: string;
}) {
  const t = useTranslations("mutualStandby");
  return (
    <EditForm
      title={t("end")}
      action={t("end")}
      clusterId={clusterId}
      revision={revision}
      edits={[{ type: "set-standby-partner", group, partner: null }]}
      onReload={closeDialog}
    >
      <p>{t("endEffect")}</p>
    </EditForm>
  );
}
