"use client";
import { useTranslations } from "use-intl";
import { ChooseCopy } from "@/components/applications/choose-copy";
import { useDataSet } from "@/components/applications/use-data-set";

export function ChooseFolderCopy({ clusterId, resource }: { clusterId: string; resource: string }) {
  const t = useTranslations("syncedFolders.choose");
  const found = useDataSet(clusterId, "folder", resource);
  if (!found) return null;
  return (
    <ChooseCopy
      clusterId={clusterId}
      application={found.application.name}
      dataSet={found.dataSet}
      intro={t("text")}
      draft={(node, reason) => ({ type: "folder.choose-copy", clusterId, resource, node, reason })}
    />
  );
}
