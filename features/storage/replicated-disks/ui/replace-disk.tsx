"use client";
import { useState } from "react";
import { useLocale, useTranslations } from "use-intl";
import { useCluster, useConsole } from "@/components/console/use-console";
import { OperationForm } from "@/components/dialogs/operation-form";
import { Field, Select } from "@/components/ui/field";
import { sizeText } from "@/components/ui/size-text";
import { emptyDisks } from "@/features/storage/replicated-disks/model/empty-disks";
import { usableBytes } from "@/features/storage/replicated-disks/model/usable-bytes";
import { type DiskProps, useDisk } from "@/features/storage/replicated-disks/ui/use-disk";

/** Chooses the empty disk that replaces a failed or missing one. */
export function ReplaceDisk({ clusterId, resource }: DiskProps) {
  const t = useTranslations("replicatedDisks");
  const locale = useLocale();
  const disk = useDisk({ clusterId, resource });
  const nodes = useCluster(clusterId)?.nodes ?? {};
  const servers = useConsole((state) => state.servers);
  const [device, setDevice] = useState("");
  const [chosen, choose] = useState("");
  const candidates = disk?.needDisk ?? [];
  const node = candidates.includes(chosen) ? chosen : candidates[0];
  const needed = disk?.details?.bytes ?? 0;
  const reported = servers?.[nodes[node ?? ""]?.serverId ?? ""]?.report?.disks ?? [];
  const offers = emptyDisks(reported).filter(({ bytes }) => usableBytes(bytes) >= needed);
  const offer = offers.find((each) => each.device === device);
  return (
    <OperationForm
      title={t("replace.title", { disk: resource })}
      action={t("replace.action")}
      draft={node && offer ? { type: "replicated-disk.replace", clusterId, resource, node, device } : null}
    >
      <p>{node ? t("replace.text", { node }) : t("replace.noneFailed")}</p>
      {candidates.length > 1 ? (
        <Field label={t("replace.node")}>
          <Select
            value={node}
            onChange={(event) => {
              choose(event.target.value);
              setDevice("");
            }}
          >
            {candidates.map((name) => (
              <option key={name}>{name}</option>
            ))}
          </Select>
        </Field>
      ) : null}
      {node ? (
        <Field
          label={t("create.diskOf", { node })}
          error={offers.length === 0 ? t("replace.none", { size: sizeText(needed, locale) }) : null}
          required
        >
          <Select value={offer?.device ?? ""} onChange={(event) => setDevice(event.target.value)}>
            <option value="" disabled>
              {t("create.choose")}
            </option>
            {offers.map((each) => (
              <option key={each.device} value={each.device}>
                {each.name} ({sizeText(each.bytes, locale)})
              </option>
            ))}
          </Select>
        </Field>
      ) : null}
      {offer?.isOnInstanceStore ? (
        <p role="alert" className="text-bad">
          {t("create.instanceStore")}
        </p>
      ) : null}
    </OperationForm>
  );
}
