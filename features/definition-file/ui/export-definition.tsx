"use client";
import { useTranslations } from "use-intl";
import { useCluster } from "@/components/console/use-console";
import { Button } from "@/components/ui/button";
import { Dialog } from "@/components/ui/dialog";
import { DownloadLink } from "@/components/ui/download-link";
import { closeDialog } from "@/components/verbs/dialog-request";
import { definitionFileApi } from "@/features/definition-file/protocol";

/** Says what the file contains before it is saved. */
export function ExportDefinition({ clusterId }: { clusterId: string }) {
  const t = useTranslations("definitionFile.export");
  const dialogs = useTranslations("dialogs");
  const cluster = useCluster(clusterId);
  const href = definitionFileApi.exportDefinition.path.replace("{id}", encodeURIComponent(clusterId));
  return (
    <Dialog
      open
      onClose={closeDialog}
      title={t("title", { name: cluster?.name ?? "" })}
      footer={
        <>
          <DownloadLink href={href}>{t("action")}</DownloadLink>
          <Button onClick={closeDialog}>{dialogs("close")}</Button>
        </>
      }
    >
      <div className="flex flex-col gap-3">
        <p>{t("contains")}</p>
        <p>{t("secrets")}</p>
        {cluster?.drift ? <p className="text-warn">{t("drift")}</p> : null}
      </div>
    </Dialog>
  );
}
