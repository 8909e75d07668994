"use client";
import { useTranslations } from "use-intl";
import { useCluster } from "@/components/console/use-console";
import { ReasonForm } from "@/components/dialogs/reason-form";
import { useInstant } from "@/components/i18n/use-instant";
import { unfinishedRollback } from "@/features/storage/snapshots/model/rollback";

/** Follows the live state: once the disk is whole, the same request would discard new data. */
export function FinishRollback({ clusterId, resource }: { clusterId: string; resource: string }) {
  const t = useTranslations("snapshots.finish");
  const instant = useInstant();
  const cluster = useCluster(clusterId);
  const { source = null, percent = 0 } = (cluster && unfinishedRollback(cluster, resource)) ?? {};
  return (
    <ReasonForm
      title={t("title", { disk: resource })}
      action={t("action")}
      draft={(reason) =>
        source && {
          type: "snapshot.roll-back",
          clusterId,
          resource,
          node: source.node,
          snapshot: source.snapshot,
          reason,
        }
      }
    >
      <p>{source ? t("text", { at: instant(source.at), node: source.node, percent }) : t("nothing")}</p>
    </ReasonForm>
  );
}
