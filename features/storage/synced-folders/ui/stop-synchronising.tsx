"use client";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { AbandonData } from "@/components/applications/abandon-data";
import { useDataSet } from "@/components/applications/use-data-set";
import { useCluster } from "@/components/console/use-console";
import { OperationForm } from "@/components/dialogs/operation-form";

interface Props {
  clusterId: string;
  resource: string;
  path: string;
}

export function StopSynchronising({ clusterId, resource, path }: Props) {
  const t = useTranslations("syncedFolders.remove");
  const [abandonData, abandon] = useState(false);
  const request = { type: "folder.remove", clusterId, resource } as const;
  const draft = { ...request, abandonData };
  const folder = useCluster(clusterId)?.syncedFolders.find((each) => each.resource === resource);
  const unfetched = useDataSet(clusterId, "folder", resource)?.dataSet.copies.filter(
    ({ place, isNeeded }) => isNeeded || (place !== folder?.active && folder?.unfetched?.includes(place)),
  );
  return (
    <OperationForm danger title={t("title", { path })} action={t("action")} judged={draft} draft={draft}>
      <p>{t("text")}</p>
      {unfetched?.map(({ place }) => (
        <p key={place} className="font-semibold">
          {t("unfetched", { node: place })}
        </p>
      ))}
      <AbandonData draft={request} checked={abandonData} onChange={abandon} />
    </OperationForm>
  );
}
