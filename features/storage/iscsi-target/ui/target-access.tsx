"use client";
import { useTranslations } from "use-intl";
import { OperationForm } from "@/components/dialogs/operation-form";
import { useAccessFields } from "@/features/storage/iscsi-target/ui/use-access-fields";

export function TargetAccess({
  clusterId,
  resource,
  initiators,
}: {
  clusterId: string;
  resource: string;
  initiators: string;
}) {
  const t = useTranslations("iscsiTarget.access");
  const { fields, access } = useAccessFields(initiators);
  return (
    <OperationForm
      title={t("title", { resource })}
      action={t("action")}
      draft={access && { type: "iscsi-target.set-access", clusterId, resource, ...access }}
    >
      <p>{t("text")}</p>
      {fields}
    </OperationForm>
  );
}
