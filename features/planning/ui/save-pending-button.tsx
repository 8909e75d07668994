"use client";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { makeId } from "@/components/console/make-id";
import { Button } from "@/components/ui/button";
import { closeDialog } from "@/components/verbs/dialog-request";
import {
  combinedEdits,
  MOST_EDITS,
  mayWait,
  type PendingChange,
} from "@/features/planning/model/pending-change";
import { usePendingChanges } from "@/features/planning/ui/use-pending-changes";

type Props = Omit<PendingChange, "id"> & { clusterId: string; disabled: boolean };

/** Also works if the preview refuses the change: two groups can swap addresses only in one step. */
export function SavePendingButton({ clusterId, disabled, ...change }: Props) {
  const t = useTranslations("pendingChanges");
  const [pending, update] = usePendingChanges(clusterId);
  const [fault, setFault] = useState<"full" | "noStorage" | null>(null);
  if (!change.edits.every(mayWait)) return null;
  const save = () => {
    if (combinedEdits([...pending, change]).length > MOST_EDITS) setFault("full");
    else if (update((before) => [...before, { ...change, id: makeId() }])) closeDialog();
    else setFault("noStorage");
  };
  return (
    <div className="mr-auto flex flex-wrap items-center gap-2">
      <Button disabled={disabled} onClick={save}>
        {t("save")}
      </Button>
      {fault ? (
        <span role="alert" className="text-bad text-xs">
          {t(fault)}
        </span>
      ) : pending.length > 0 ? (
        <span className="text-ink-soft text-xs">{t("notShown")}</span>
      ) : null}
    </div>
  );
}
