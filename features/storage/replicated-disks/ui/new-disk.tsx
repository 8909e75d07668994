"use client";
import { useState } from "react";
import { useLocale, useTranslations } from "use-intl";
import { useCluster, useConsole } from "@/components/console/use-console";
import { OperationForm } from "@/components/dialogs/operation-form";
import { useNewDiskFields } from "@/components/forms/new-disk-fields";
import { Field, Select } from "@/components/ui/field";
import { sizeText } from "@/components/ui/size-text";
import { VerbButton } from "@/components/verbs/verb-button";
import { disksWithData, emptyDisks } from "@/features/storage/replicated-disks/model/empty-disks";
import { COPIES } from "@/features/storage/replicated-disks/protocol-new-disk";
import { DEFAULT_FAILOVER_LIMIT } from "@/protocol/failover-limit";

/** Makes a replicated disk out of a disk of each node. */
export function NewDisk({ clusterId }: { clusterId: string }) {
  const t = useTranslations("replicatedDisks.create");
  const locale = useLocale();
  const cluster = useCluster(clusterId);
  const servers = useConsole((state) => state.servers);
  const nodes = Object.values(cluster?.nodes ?? {});
  const networks = Object.values(cluster?.networks ?? {}).sort((a, b) => a.priority - b.priority);
  const [source, setSource] = useState<string | null>(null);
  const [chosen, choose] = useState<Record<string, string>>({});
  const [network, setNetwork] = useState(networks[0]?.name ?? "");
  const { fields, answers } = useNewDiskFields(clusterId, "Data", source ? "ext4" : undefined);

  const disksOf = ({ serverId }: { serverId: string }) => servers?.[serverId]?.report?.disks ?? [];
  const offers = nodes.map((node) => {
    const { name } = node;
    const elsewhere = nodes.filter((other) => other !== node).map(disksOf);
    const disks = name === source ? disksWithData(disksOf(node), elsewhere) : emptyDisks(disksOf(node));
    const disk = disks.find(({ device }) => device === chosen[name]);
    return { node: name, disks, device: disk?.device, isOnInstanceStore: disk?.isOnInstanceStore };
  });
  const disks = offers.flatMap(({ node, device }) => (device ? [{ node, device }] : []));
  const isComplete = answers && network !== "" && disks.length === COPIES;
  if (nodes.length !== COPIES || cluster?.fencing.enabled === false)
    return (
      <OperationForm title={t("title")} action={t("action")} draft={null}>
        <p>{t(nodes.length === COPIES ? "needsFencing" : "twoNodes")}</p>
      </OperationForm>
    );
  return (
    <OperationForm
      title={t("title")}
      action={t("action")}
      next={() => <VerbButton id="new-application" on={{ kind: "cluster", clusterId }} />}
      draft={
        isComplete
          ? {
              type: "replicated-disk.create",
              clusterId,
              ...answers,
              disks,
              network,
              source,
              failoverLimit: DEFAULT_FAILOVER_LIMIT,
            }
          : null
      }
    >
      <p>{t("text")}</p>
      <Field label={t("source")} hint={source ? t("sourceHint") : undefined}>
        <Select value={source ?? ""} onChange={(event) => setSource(event.target.value || null)}>
          <option value="">{t("noSource")}</option>
          {nodes.map(({ name: node }) => (
            <option key={node} value={node}>
              {t("sourceOn", { node })}
            </option>
          ))}
        </Select>
      </Field>
      <div className="grid grid-cols-2 items-start gap-3 max-md:grid-cols-1">
        {offers.map(({ node, disks: free, device }) => (
          <Field
            key={node}
            hint={<span className="break-all">{device}</span>}
            label={t(node === source ? "sourceOf" : "diskOf", { node })}
            error={free.length === 0 ? t(node === source ? "noneWithData" : "none") : null}
            required
          >
            <Select
              value={device ?? ""}
              onChange={(event) => choose({ ...chosen, [node]: event.target.value })}
            >
              <option value="" disabled>
                {t("choose")}
              </option>
              {free.map((disk) => (
                <option key={disk.device} value={disk.device}>
                  {disk.name} ({sizeText(disk.bytes, locale)})
                </option>
              ))}
            </Select>
          </Field>
        ))}
      </div>
      {offers.some(({ isOnInstanceStore }) => isOnInstanceStore) ? (
        <p role="alert" className="text-bad">
          {t("instanceStore")}
        </p>
      ) : null}
      {fields}
      <Field label={t("network")} hint={t("networkHint")}>
        <Select value={network} onChange={(event) => setNetwork(event.target.value)}>
          {networks.map(({ name }) => (
            <option key={name}>{name}</option>
          ))}
        </Select>
      </Field>
    </OperationForm>
  );
}
