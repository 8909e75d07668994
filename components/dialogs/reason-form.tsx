"use client";
import { type ReactNode, useState } from "react";
import { useTranslations } from "use-intl";
import type { RequestDraft } from "@/components/console/request-operation";
import { OperationForm } from "@/components/dialogs/operation-form";
import { TextField } from "@/components/forms/text-field";

interface Props {
  title: string;
  action: string;
  draft: (reason: string) => RequestDraft | null;
  /** The request whose refusal is shown before the click. */
  judged?: RequestDraft;
  children: ReactNode;
}

/** The form of a dangerous operation, which needs a reason. */
export function ReasonForm({ title, action, draft, judged, children }: Props) {
  const t = useTranslations("dialogs");
  const [reason, setReason] = useState("");
  return (
    <OperationForm
      title={title}
      action={action}
      danger
      judged={judged}
      draft={reason.trim() ? draft(reason.trim()) : null}
    >
      {children}
      <TextField
        label={t("operationReason")}
        field="reason"
        value={reason}
        maxLength={500}
        required
        onChange={setReason}
      />
    </OperationForm>
  );
}
