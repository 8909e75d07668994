"use client";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { useCluster } from "@/components/console/use-console";
import { EditForm } from "@/components/editing/edit-form";
import { ProblemView } from "@/components/operation/problem-view";
import { Field, Input, Select } from "@/components/ui/field";
import { Spinner } from "@/components/ui/spinner";
import { parsePorts } from "@/features/firewalls/protocol-ports";
import { usePorts } from "@/features/firewalls/ui/use-ports";
import { toProblem } from "@/protocol/problem";

/** Lists the ports that clients use at a group's addresses. */
export function ApplicationPorts({ clusterId }: { clusterId: string }) {
  const [loads, setLoads] = useState(0);
  const revision = useCluster(clusterId)?.revision;
  if (revision === undefined) return null;
  return <Form key={loads} clusterId={clusterId} revision={revision} onReload={() => setLoads(loads + 1)} />;
}

function Form(props: { clusterId: string; revision: number; onReload: () => void }) {
  const t = useTranslations("firewall.list");
  const { data, error } = usePorts(props.clusterId);
  const [chosen, choose] = useState<string | null>(null);
  const [typed, type] = useState<string | null>(null);
  const groups = [...new Set(data?.rows.flatMap((row) => row.group ?? []))];
  const group = chosen ?? groups[0];
  const current = [...new Set(data?.rows.flatMap((row) => (row.group === group && row.ports) || []))].join(
    ", ",
  );
  const listed = parsePorts(typed ?? "");
  // An empty list would close nothing.
  const ports = listed?.length ? listed : null;
  return (
    <EditForm
      {...props}
      title={t("title")}
      edits={group && ports ? [{ type: "set-client-ports", group, ports }] : []}
    >
      <p>{t("intro")}</p>
      {error ? <ProblemView problem={toProblem(error)} /> : data ? null : <Spinner />}
      {data && !group ? <p role="note">{t("none")}</p> : null}
      {group ? (
        <>
          <Field label={t("group")}>
            <Select
              value={group}
              onChange={({ target }) => {
                choose(target.value);
                type(null);
              }}
            >
              {groups.map((name) => (
                <option key={name}>{name}</option>
              ))}
            </Select>
          </Field>
          <Field
            label={t("ports")}
            hint={t("hint")}
            error={ports || typed === null ? undefined : t("invalid")}
          >
            <Input value={typed ?? current} onChange={({ target }) => type(target.value)} />
          </Field>
        </>
      ) : null}
    </EditForm>
  );
}
