"use client";
import { useTranslations } from "use-intl";
import { OperationForm } from "@/components/dialogs/operation-form";

/** Lets every node search for new disks, and shows what each found. */
export function RescanDisks({ clusterId }: { clusterId: string }) {
  const t = useTranslations("storage.rescan");
  return (
    <OperationForm
      title={t("title")}
      action={t("action")}
      draft={{ type: "cluster.rescan-disks", clusterId }}
    >
      <p>{t("about")}</p>
    </OperationForm>
  );
}
