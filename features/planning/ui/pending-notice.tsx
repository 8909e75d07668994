"use client";
import { ListChecks } from "lucide-react";
import { useEffect } from "react";
import { useTranslations } from "use-intl";
import { useOperation } from "@/components/console/use-console";
import { Button } from "@/components/ui/button";
import { WarningNotice } from "@/components/ui/warning-notice";
import { openDialog } from "@/components/verbs/dialog-request";
import { lazyDialog } from "@/components/verbs/lazy-dialog";
import { usePendingChanges } from "@/features/planning/ui/use-pending-changes";

const reviewDialog = lazyDialog("pending-changes", () =>
  import("@/features/planning/ui/review-changes").then((m) => m.ReviewChanges),
);

/** Stays above a cluster's pages until its pending changes are applied or discarded. */
export function PendingNotice({ clusterId }: { clusterId: string }) {
  const t = useTranslations("pendingChanges");
  const [pending, update] = usePendingChanges(clusterId);
  const operation = useOperation(pending[0]?.operationId ?? null);
  const applied = operation?.state === "succeeded" ? operation.id : null;
  useEffect(() => {
    if (applied) update((before) => before.filter(({ operationId }) => operationId !== applied));
  }, [applied, update]);
  if (pending.length === 0) return null;
  const isApplying = operation && !("endedAt" in operation);
  const open = () =>
    openDialog(isApplying ? { kind: "operation", operationId: operation.id } : reviewDialog({ clusterId }));
  return (
    <WarningNotice
      label={t("title")}
      icon={ListChecks}
      actions={<Button onClick={open}>{t("review")}</Button>}
    >
      {isApplying ? t("applying") : t("notice", { count: pending.length })}
    </WarningNotice>
  );
}
