"use client";
import { useTranslations } from "use-intl";
import { useCluster } from "@/components/console/use-console";
import { DangerNames } from "@/components/operation/danger-names";

/** The dangers that do not wait for a second person on this cluster. Nothing if there are none. */
export function EmergencyNote({ clusterId }: { clusterId: string }) {
  const t = useTranslations("approval.emergency");
  const kinds = useCluster(clusterId)?.emergencies ?? [];
  if (kinds.length === 0) return null;
  return (
    <div role="note" data-emergencies={kinds.length}>
      {t("except")}
      <DangerNames kinds={kinds} />
    </div>
  );
}
