"use client";
import { HardDrive } from "lucide-react";
import { useState } from "react";
import { useLocale, useTranslations } from "use-intl";
import { useNodeReports } from "@/components/console/use-node-reports";
import { OperationForm } from "@/components/dialogs/operation-form";
import { TextField } from "@/components/forms/text-field";
import { sizeText } from "@/components/ui/size-text";
import { WarningNotice } from "@/components/ui/warning-notice";
import { DialogButton } from "@/components/verbs/dialog-button";
import { findDevice } from "@/protocol/device-names";

/** A notice for each volume or file that a deleted disk or a replaced copy has left. */
export function KeptSpaces({ clusterId }: { clusterId: string }) {
  const t = useTranslations("replicatedDisks.kept");
  const locale = useLocale();
  return useNodeReports(clusterId).flatMap(({ node, report }) =>
    (report?.diskSpaces ?? [])
      .filter(
        ({ device, drbd }) => drbd === null && !findDevice(report?.disks ?? [], device)?.disk.mountPoint,
      )
      .filter(({ device }) => !report?.unfinishedDisks?.some((each) => each.device === device))
      .map(({ device, bytes }) => {
        const notice =
          bytes === null
            ? t("missing", { node, device })
            : t("notice", { node, device, size: sizeText(bytes, locale) });
        return (
          <WarningNotice
            key={`${node} ${device}`}
            label={notice}
            icon={HardDrive}
            actions={
              <DialogButton
                kind="free-space"
                element={<FreeSpace clusterId={clusterId} node={node} device={device} />}
              >
                {t("action")}
              </DialogButton>
            }
          >
            {notice}
          </WarningNotice>
        );
      }),
  );
}

function FreeSpace({ clusterId, node, device }: { clusterId: string; node: string; device: string }) {
  const t = useTranslations("replicatedDisks");
  const [reason, setReason] = useState("");
  return (
    <OperationForm
      title={t("kept.title", { node })}
      action={t("kept.action")}
      danger
      draft={
        reason.trim()
          ? { type: "replicated-disk.free-space", clusterId, node, device, reason: reason.trim() }
          : null
      }
    >
      <p className="break-words">{t("kept.text", { node, device })}</p>
      <TextField
        label={t("choose.reason")}
        field="reason"
        value={reason}
        maxLength={500}
        required
        onChange={setReason}
      />
    </OperationForm>
  );
}
