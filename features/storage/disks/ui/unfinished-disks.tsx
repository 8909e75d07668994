"use client";
import { useTranslations } from "use-intl";
import { useConsole } from "@/components/console/use-console";
import { useNodeReports } from "@/components/console/use-node-reports";
import { OperationForm } from "@/components/dialogs/operation-form";
import { hasEnded } from "@/components/operation/operation-progress";
import { WarningNotice } from "@/components/ui/warning-notice";
import { DialogButton } from "@/components/verbs/dialog-button";
import { spaceKindOf } from "@/features/storage/replicated-disks/model/space-names";

/** A notice for each disk whose set-up was interrupted. */
export function UnfinishedDisks({ clusterId }: { clusterId: string }) {
  const t = useTranslations("storage.unfinished");
  const disks = useNodeReports(clusterId).flatMap(({ node, report }) =>
    (report?.unfinishedDisks ?? []).map((disk) => ({ ...disk, node })),
  );
  const operations = Object.values(useConsole((state) => state.operations) ?? {});
  const isRunning = (name: string) =>
    operations.some((each) => each.clusterId === clusterId && each.subject === name && !hasEnded(each));
  const dialog = (name: string) => (
    <OperationForm
      title={t("title", { name })}
      action={t("action")}
      danger
      draft={{ type: "cluster-disk.undo", clusterId, name }}
    >
      <p>{t("text")}</p>
      <ul className="list-disc break-words pl-5">
        {disks
          .filter((disk) => disk.name === name)
          .map(({ node, device, kind }) => (
            <li key={node}>
              {t(kind === "source" ? "kept" : spaceKindOf(device) ? "removed" : "erased", { node, device })}
            </li>
          ))}
      </ul>
    </OperationForm>
  );
  return [...new Set(disks.map(({ name }) => name))]
    .filter((name) => !isRunning(name))
    .map((name) => (
      <WarningNotice
        key={name}
        label={t("notice", { name })}
        actions={
          <DialogButton kind="undo-disk" element={dialog(name)}>
            {t("action")}
          </DialogButton>
        }
      >
        {t("notice", { name })}
      </WarningNotice>
    ));
}
