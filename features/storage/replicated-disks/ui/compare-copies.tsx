"use client";
import { useState } from "react";
import { useLocale, useTranslations } from "use-intl";
import { OperationForm } from "@/components/dialogs/operation-form";
import { TextField } from "@/components/forms/text-field";
import { sizeText } from "@/components/ui/size-text";
import { type DiskProps, useDisk } from "@/features/storage/replicated-disks/ui/use-disk";

export function CompareCopies({ clusterId, resource }: DiskProps) {
  const t = useTranslations("replicatedDisks.compare");
  return (
    <OperationForm
      title={t("title", { disk: resource })}
      action={t("action")}
      draft={{ type: "replicated-disk.compare", clusterId, resource }}
    >
      <p>{t("text")}</p>
      <p>{t("first")}</p>
    </OperationForm>
  );
}

/** Names the copy that is overwritten. */
export function RepairCopies({ clusterId, resource }: DiskProps) {
  const t = useTranslations("replicatedDisks.repair");
  const reasonLabel = useTranslations("replicatedDisks.choose")("reason");
  const [reason, setReason] = useState("");
  const locale = useLocale();
  const disk = useDisk({ clusterId, resource });
  const node = disk?.copies.find(({ inUse }) => inUse)?.node;
  const other = disk?.copies.find(({ inUse }) => !inUse)?.node;
  return (
    <OperationForm
      title={t("title", { disk: resource })}
      action={t("action")}
      danger
      draft={
        node && other && reason.trim()
          ? { type: "replicated-disk.repair", clusterId, resource, node, reason: reason.trim() }
          : null
      }
    >
      {node && other ? (
        <>
          <p>{t("text", { node, other, size: sizeText((disk?.behindKib ?? 0) * 1024, locale) })}</p>
          <p>{t("which", { node, other })}</p>
          <TextField
            label={reasonLabel}
            field="reason"
            value={reason}
            maxLength={500}
            required
            onChange={setReason}
          />
        </>
      ) : (
        <p>{t("notInUse")}</p>
      )}
    </OperationForm>
  );
}
