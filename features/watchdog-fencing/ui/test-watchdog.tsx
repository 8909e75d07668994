"use client";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { OperationForm } from "@/components/dialogs/operation-form";
import { TypedName } from "@/components/dialogs/typed-name";
import { TextField } from "@/components/forms/text-field";

export function TestWatchdog({ clusterId, node }: { clusterId: string; node: string }) {
  const t = useTranslations("watchdog.test");
  const dialogs = useTranslations("dialogs");
  const [typed, type] = useState("");
  const [reason, setReason] = useState("");
  const draft = { type: "watchdog-fencing.test", clusterId, node, confirmName: node } as const;
  return (
    <OperationForm
      title={t("title", { node })}
      action={t("action")}
      danger
      draft={typed === node && reason.trim() ? { ...draft, reason: reason.trim() } : null}
      judged={draft}
    >
      <p>{t("does", { node })}</p>
      <p>{t("meanwhile", { node })}</p>
      <TextField
        label={dialogs("operationReason")}
        field="reason"
        value={reason}
        maxLength={500}
        required
        onChange={setReason}
      />
      <TypedName name={node} value={typed} onChange={type} />
    </OperationForm>
  );
}
