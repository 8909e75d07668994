"use client";
import { useState } from "react";
import { useLocale, useTranslations } from "use-intl";
import { useCluster, useConsole } from "@/components/console/use-console";
import { OperationForm } from "@/components/dialogs/operation-form";
import { useNewDiskFields } from "@/components/forms/new-disk-fields";
import { Checkbox, Field, Select } from "@/components/ui/field";
import { NumberField } from "@/components/ui/number-field";
import { sizeText } from "@/components/ui/size-text";
import { VerbButton } from "@/components/verbs/verb-button";
import { disksWithData, emptyDisks } from "@/features/storage/replicated-disks/model/empty-disks";
import { MIB } from "@/features/storage/replicated-disks/model/growth";
import { needsEncryption } from "@/features/storage/replicated-disks/protocol";
import { COPIES } from "@/features/storage/replicated-disks/protocol-new-disk";
import { SMALLEST_SPACE_MIB } from "@/features/storage/replicated-disks/protocol-space";
import {
  type BackingChoice,
  BackingField,
  BackingWarnings,
} from "@/features/storage/replicated-disks/ui/backing-field";

/** Makes a replicated disk out of a disk or free space of each node. */
export function NewDisk({ clusterId }: { clusterId: string }) {
  const t = useTranslations("replicatedDisks.create");
  const locale = useLocale();
  const cluster = useCluster(clusterId);
  const servers = useConsole((state) => state.servers);
  const nodes = Object.values(cluster?.nodes ?? {});
  const networks = Object.values(cluster?.networks ?? {}).sort((a, b) => a.priority - b.priority);
  const [source, setSource] = useState<string | null>(null);
  const [chosen, choose] = useState<Partial<Record<string, BackingChoice>>>({});
  const [entered, setEntered] = useState<number | null>(null);
  const [network, setNetwork] = useState(
    (networks.find((each) => !needsEncryption(each)) ?? networks[0])?.name ?? "",
  );
  const [wish, setWish] = useState<boolean>();
  const encrypt = wish ?? needsEncryption(networks.find(({ name }) => name === network));
  const { fields, answers } = useNewDiskFields(clusterId, "Data", source ? "ext4" : undefined);

  const disksOf = ({ serverId }: { serverId: string }) => servers?.[serverId]?.report?.disks ?? [];
  const offers = nodes.map((node) => {
    const { name } = node;
    const elsewhere = nodes.filter((other) => other !== node).map(disksOf);
    const disks = name === source ? disksWithData(disksOf(node), elsewhere) : emptyDisks(disksOf(node));
    return { node: name, disks, choice: chosen[name] };
  });
  const disks = offers.flatMap(({ node, choice }) => (choice ? [{ node, ...choice.request }] : []));
  const choices = offers.flatMap(({ choice }) => choice ?? []);
  const spaces = choices.filter(({ request }) => request.place);
  const existing = choices.find(({ request }) => request.device);
  const max = Math.floor(Math.min(...spaces.map(({ bytes }) => bytes)) / MIB);
  // New space beside an existing disk gets that disk's size.
  const wantedMib = existing ? Math.ceil(existing.bytes / MIB) : entered;
  const fits = wantedMib !== null && wantedMib <= max;
  const sizeMib = spaces.length > 0 && fits ? wantedMib : undefined;
  const isComplete = answers && network !== "" && disks.length === COPIES && fits;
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
              sizeMib,
              network,
              encrypt,
              source,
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
      {offers.map(({ node, disks: free, choice }) => (
        <BackingField
          key={node}
          clusterId={clusterId}
          node={node}
          label={t(node === source ? "sourceOf" : "diskOf", { node })}
          none={t(node === source ? "noneWithData" : "none")}
          disks={free}
          spaceBytes={node === source ? null : 0}
          value={choice}
          onChange={(next) => choose((before) => ({ ...before, [node]: next }))}
        />
      ))}
      <BackingWarnings choices={choices} />
      {spaces.length === 0 ? null : existing ? (
        <p className={fits ? undefined : "text-bad"}>
          {t(fits ? "sameSize" : "noRoom", { size: sizeText(existing.bytes, locale) })}
        </p>
      ) : (
        <NumberField
          label={t("size")}
          hint={t("sizeHint", { max })}
          value={entered === null || fits ? entered : Number.NaN}
          min={SMALLEST_SPACE_MIB}
          max={max}
          error={t("range", { min: SMALLEST_SPACE_MIB, max })}
          onChange={setEntered}
        />
      )}
      {fields}
      <Field label={t("network")} hint={t("networkHint")}>
        <Select value={network} onChange={(event) => setNetwork(event.target.value)}>
          {networks.map(({ name }) => (
            <option key={name}>{name}</option>
          ))}
        </Select>
      </Field>
      <Checkbox label={t("encrypt")} checked={encrypt} onChange={(event) => setWish(event.target.checked)} />
    </OperationForm>
  );
}
