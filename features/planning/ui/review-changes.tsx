"use client";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { EditForm } from "@/components/editing/edit-form";
import { useOperationName } from "@/components/operation/use-operation-name";
import { Button } from "@/components/ui/button";
import { closeDialog } from "@/components/verbs/dialog-request";
import { combinedEdits, type PendingChange } from "@/features/planning/model/pending-change";
import { usePendingChanges } from "@/features/planning/ui/use-pending-changes";
import type { Operation } from "@/protocol/operation";

/** Previews all pending changes together, and applies them as one revision. */
export function ReviewChanges({ clusterId }: { clusterId: string }) {
  const t = useTranslations("pendingChanges");
  const nameOf = useOperationName();
  const [pending, update] = usePendingChanges(clusterId);
  const [isDiscarding, setDiscarding] = useState(false);
  const discard = (changes: readonly PendingChange[]) => {
    update((before) => before.filter(({ id }) => !changes.some((each) => each.id === id)));
    if (changes.length === pending.length) closeDialog();
  };
  const markSent = ({ id: operationId }: Operation) =>
    update((before) =>
      before.map((each) => (pending.some(({ id }) => id === each.id) ? { ...each, operationId } : each)),
    );
  return (
    <EditForm
      title={t("title")}
      action={t("apply")}
      clusterId={clusterId}
      revision={Math.min(...pending.map(({ revision }) => revision))}
      edits={combinedEdits(pending)}
      firstReason={pending
        .flatMap(({ reason }) => reason || [])
        .join("; ")
        .slice(0, 500)}
      onReload={() => discard(pending)}
      onAccepted={markSent}
      otherAction={
        <Button
          look={isDiscarding ? "danger" : "plain"}
          className="mr-auto"
          onClick={() => (isDiscarding ? discard(pending) : setDiscarding(true))}
        >
          {t(isDiscarding ? "confirmDiscard" : "discard")}
        </Button>
      }
    >
      <p>{t("intro")}</p>
      <ol>
        {pending.map((change) => (
          <li key={change.id} className="flex items-center gap-3 border-line border-t py-1.5">
            <span className="font-medium">{change.title}</span>
            <span className="flex-1 text-ink-soft">
              {nameOf({ type: "configuration.change", edits: change.edits.map(({ type }) => type) })}
            </span>
            <Button onClick={() => discard([change])}>{t("remove")}</Button>
          </li>
        ))}
      </ol>
    </EditForm>
  );
}
