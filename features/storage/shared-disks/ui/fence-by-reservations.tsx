"use client";
import { useTranslations } from "use-intl";
import { OperationForm } from "@/components/dialogs/operation-form";

export function FenceByReservations({ clusterId }: { clusterId: string }) {
  const t = useTranslations("sharedDisks.reserve");
  return (
    <OperationForm
      title={t("title")}
      action={t("action")}
      danger
      draft={{ type: "shared-disk.reserve", clusterId }}
    >
      <p>{t("text")}</p>
      <p>{t("cost")}</p>
    </OperationForm>
  );
}
