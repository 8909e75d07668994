"use client";
import { useState } from "react";
import { useLocale, useTranslations } from "use-intl";
import { useCluster, useConsole } from "@/components/console/use-console";
import { OperationForm } from "@/components/dialogs/operation-form";
import { Field, Select } from "@/components/ui/field";
import { sizeText } from "@/components/ui/size-text";
import { emptyDisks } from "@/features/storage/replicated-disks/model/empty-disks";
import { MIB } from "@/features/storage/replicated-disks/model/growth";
import { deviceMibFor, usableBytes } from "@/features/storage/replicated-disks/model/usable-bytes";
import {
  type BackingChoice,
  BackingField,
  BackingWarnings,
} from "@/features/storage/replicated-disks/ui/backing-field";
import { type DiskProps, useDisk } from "@/features/storage/replicated-disks/ui/use-disk";

/** Chooses the empty disk or free space that replaces a failed or missing one. */
export function ReplaceDisk({ clusterId, resource }: DiskProps) {
  const t = useTranslations("replicatedDisks");
  const locale = useLocale();
  const disk = useDisk({ clusterId, resource });
  const nodes = useCluster(clusterId)?.nodes ?? {};
  const servers = useConsole((state) => state.servers);
  const [backing, setBacking] = useState<BackingChoice>();
  const [chosen, choose] = useState("");
  const candidates = disk?.needDisk ?? [];
  const node = candidates.includes(chosen) ? chosen : candidates[0];
  const needed = disk?.details?.bytes ?? 0;
  const reported = servers?.[nodes[node ?? ""]?.serverId ?? ""]?.report?.disks ?? [];
  const offers = emptyDisks(reported).filter(({ bytes }) => usableBytes(bytes) >= needed);
  return (
    <OperationForm
      title={t("replace.title", { disk: resource })}
      action={t("replace.action")}
      draft={
        node && backing
          ? { type: "replicated-disk.replace", clusterId, resource, node, device: "", ...backing.request }
          : null
      }
    >
      <p>{node ? t("replace.text", { node }) : t("replace.noneFailed")}</p>
      {candidates.length > 1 ? (
        <Field label={t("replace.node")}>
          <Select
            value={node}
            onChange={(event) => {
              choose(event.target.value);
              setBacking(undefined);
            }}
          >
            {candidates.map((name) => (
              <option key={name}>{name}</option>
            ))}
          </Select>
        </Field>
      ) : null}
      {node ? (
        <BackingField
          clusterId={clusterId}
          node={node}
          label={t("create.diskOf", { node })}
          none={t("replace.none", { size: sizeText(needed, locale) })}
          disks={offers}
          spaceBytes={deviceMibFor(needed) * MIB}
          value={backing}
          onChange={setBacking}
        />
      ) : null}
      <BackingWarnings choices={backing ? [backing] : []} />
    </OperationForm>
  );
}
