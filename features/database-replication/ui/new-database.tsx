"use client";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { Queries } from "@/components/console/queries";
import { useCluster, useConsole } from "@/components/console/use-console";
import { OperationForm } from "@/components/dialogs/operation-form";
import { TextField } from "@/components/forms/text-field";
import { useAddressError } from "@/components/forms/use-address-error";
import { useNameError } from "@/components/forms/use-name-error";
import { Button } from "@/components/ui/button";
import { Choice } from "@/components/ui/choice";
import { Checkbox } from "@/components/ui/field";
import { useRunVerb } from "@/components/verbs/use-run-verb";
import { type Engine, engineNames, engineSchema, type Mode } from "@/features/database-replication/protocol";
import { ModeChoice } from "@/features/database-replication/ui/database-fields";
import { NodeCheck, useNodeCheck } from "@/features/database-replication/ui/node-check";
import { Cures } from "@/features/ui-forms";

interface Props {
  clusterId: string;
  /** The engine that was chosen in New Application. */
  product?: string;
}

export const NewDatabase = (props: Props) => (
  <Queries>
    <Form {...props} />
  </Queries>
);

function Form({ clusterId, product }: Props) {
  const t = useTranslations("databases.create");
  const cluster = useCluster(clusterId);
  const run = useRunVerb();
  const nodes = Object.keys(cluster?.nodes ?? {});
  const networks = Object.values(cluster?.networks ?? {})
    .sort((a, b) => a.priority - b.priority)
    .map(({ name }) => name);
  const [name, setName] = useState("SQL");
  const [engine, setEngine] = useState<Engine>(engineSchema.safeParse(product).data ?? "postgresql");
  const [mode, setMode] = useState<Mode>("synchronous");
  const [source, setSource] = useState(nodes[0] ?? "");
  const [network, setNetwork] = useState(networks[0] ?? "");
  const [address, setAddress] = useState("");
  const [readAddress, setReadAddress] = useState("");
  const [setAside, setSetAside] = useState(false);
  const [install, setInstall] = useState(false);
  const [admitClients, setAdmitClients] = useState(false);
  const [chosen, choose] = useState("");
  const reported = useConsole(
    (state) => state.servers?.[cluster?.nodes[source]?.serverId ?? ""]?.report?.databaseInstances,
  );
  const instances = engine === "postgresql" ? (reported ?? []) : [];
  const instance = instances.find((each) => instances.length === 1 || each.name === chosen)?.name;
  const instanceText = (option: string) => {
    const found = instances.find((each) => each.name === option);
    return found ? t("instanceText", { ...found, port: String(found.port) }) : t("chooseInstance");
  };
  const nameError = useNameError()(name, Object.keys({ ...cluster?.groups, ...cluster?.resources }));
  const addressError = useAddressError(cluster, address);
  const readAddressError = useAddressError(cluster, readAddress);
  const check = useNodeCheck(clusterId, { engine, source, instance, setAside, install });
  const isComplete =
    !check.data?.faults.length &&
    (instance || instances.length === 0) &&
    name &&
    address &&
    !nameError &&
    !addressError &&
    !readAddressError;
  const answers = {
    name,
    engine,
    mode,
    source,
    network,
    address,
    readAddress: readAddress || null,
    setAside,
    ...(install && { install }),
    ...(engine === "postgresql" && { instance, admitClients }),
  };
  return (
    <OperationForm
      title={t("title")}
      action={t("action")}
      next={() => (
        <Button onClick={() => run({ do: "go", place: { kind: "group", clusterId, name } })}>
          {t("open", { name })}
        </Button>
      )}
      draft={isComplete ? { type: "database.create", clusterId, ...answers } : null}
    >
      <p>{t("text")}</p>
      <div className="grid grid-cols-2 items-start gap-3 max-md:grid-cols-1">
        <TextField
          label={t("name")}
          field="name"
          value={name}
          maxLength={40}
          error={nameError}
          onChange={setName}
          required
        />
        <Choice
          label={t("engine")}
          options={engineSchema.options}
          textOf={(each) => engineNames[each]}
          value={engine}
          onChange={setEngine}
        />
        <Choice
          label={t("source")}
          hint={t("sourceHint")}
          options={nodes}
          value={source}
          onChange={setSource}
        />
        <Choice label={t("network")} options={networks} value={network} onChange={setNetwork} />
        <TextField
          label={t("address")}
          field="address"
          value={address}
          error={addressError}
          onChange={(text) => setAddress(text.trim())}
          required
        />
        <TextField
          label={t("readAddress")}
          field="readAddress"
          value={readAddress}
          error={readAddressError}
          onChange={(text) => setReadAddress(text.trim())}
        />
      </div>
      {instances.length > 0 ? (
        <Choice
          label={t("instance")}
          options={[...(instance ? [] : [""]), ...instances.map((each) => each.name)]}
          textOf={instanceText}
          value={instance ?? ""}
          onChange={choose}
        />
      ) : null}
      {install || check.data?.lacking.length ? (
        <Checkbox
          label={t("install", { engine: engineNames[engine] })}
          checked={install}
          onChange={({ target }) => setInstall(target.checked)}
        />
      ) : null}
      <NodeCheck check={check} />
      <Cures findings={check.data?.faults} clusterId={clusterId} onCured={check.refetch} />
      <p className="text-ink-soft">{t("listens")}</p>
      {engine === "postgresql" ? (
        <Checkbox
          label={t("admitClients")}
          checked={admitClients}
          onChange={({ target }) => setAdmitClients(target.checked)}
        />
      ) : null}
      <Checkbox
        label={t("setAside")}
        checked={setAside}
        onChange={({ target }) => setSetAside(target.checked)}
      />
      <ModeChoice value={mode} onChange={setMode} />
    </OperationForm>
  );
}
