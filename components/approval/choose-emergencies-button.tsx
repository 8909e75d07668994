"use client";
import { useTranslations } from "use-intl";
import { Button } from "@/components/ui/button";
import { openDialog } from "@/components/verbs/dialog-request";
import { lazyDialog } from "@/components/verbs/lazy-dialog";
import { useRoleReason } from "@/components/verbs/use-role-reason";

const dialog = lazyDialog("emergencies", () =>
  import("@/components/approval/choose-emergencies").then((m) => m.ChooseEmergencies),
);

export function ChooseEmergenciesButton({ clusterId }: { clusterId: string }) {
  const t = useTranslations("approval.emergency");
  const notAllowed = useRoleReason("setEmergencies", clusterId);
  return (
    <Button
      disabled={notAllowed !== null}
      title={notAllowed ?? undefined}
      onClick={() => openDialog(dialog({ clusterId }))}
    >
      {t("choose")}
    </Button>
  );
}
