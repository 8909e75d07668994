"use client";
import { useTranslations } from "use-intl";
import { StandingBadge } from "@/components/applications/copy-facts";
import { useCluster } from "@/components/console/use-console";
import { OperationForm } from "@/components/dialogs/operation-form";
import { spaceKindOf } from "@/features/storage/replicated-disks/model/space-names";
import { useDisk } from "@/features/storage/replicated-disks/ui/use-disk";
import { applicationWith, isUpToDate } from "@/protocol/application";

/** Asks before a replicated disk is removed from the cluster, and names the copies that stay usable. */
export function DeleteDisk({ clusterId, group }: { clusterId: string; group: string }) {
  const t = useTranslations("replicatedDisks.delete");
  const application = applicationWith(useCluster(clusterId)?.applications ?? {}, group);
  const dataSet = application?.dataSets.find(({ kind }) => kind === "replicated-disk");
  const copies = dataSet?.copies ?? [];
  const disk = useDisk({ clusterId, resource: dataSet?.resource ?? "" });
  const draft = { type: "replicated-disk.delete", clusterId, name: group } as const;
  return (
    <OperationForm
      title={t("title", { disk: application?.name ?? group })}
      action={t("action")}
      danger
      judged={draft}
      draft={draft}
    >
      <p>{t("text", { disk: application?.name ?? group })}</p>
      <p>{t("data")}</p>
      <ul className="flex flex-col gap-1">
        {copies
          .filter(({ standing }) => standing !== "absent")
          .map((copy) => (
            <li key={copy.place} className="flex items-center gap-2">
              <StandingBadge copy={copy} />
              {t(isUpToDate(copy) ? "good" : "old", { node: copy.place })}
            </li>
          ))}
      </ul>
      {disk?.copies.some(({ setup }) => setup && spaceKindOf(setup.device)) ? <p>{t("space")}</p> : null}
    </OperationForm>
  );
}
