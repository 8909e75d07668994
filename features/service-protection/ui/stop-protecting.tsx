"use client";
import { useState } from "react";
import { useTranslations } from "use-intl";
import { useCluster } from "@/components/console/use-console";
import { useNodeReports } from "@/components/console/use-node-reports";
import { OperationForm } from "@/components/dialogs/operation-form";
import { Choice } from "@/components/ui/choice";
import { serviceOfGroup } from "@/features/service-protection/model/data-resource";
import { isSynced } from "@/features/service-protection/model/synced-store";
import { DEFAULT_LAST_COPY_SECONDS } from "@/features/service-protection/protocol";
import { LastCopyField } from "@/features/service-protection/ui/last-copy-field";

export function StopProtecting({ clusterId, group }: { clusterId: string; group: string }) {
  const t = useTranslations("serviceProtection.stop");
  const cluster = useCluster(clusterId);
  const service = serviceOfGroup(cluster, group);
  const reports = useNodeReports(clusterId);
  const origin = reports.find(({ report }) =>
    report?.protectedServices?.some(({ id, isOrigin }) => id === service?.id && isOrigin),
  )?.node;
  const [chosen, choose] = useState<string | null>(null);
  const [lastCopySeconds, setLastCopySeconds] = useState(DEFAULT_LAST_COPY_SECONDS);
  const node = chosen ?? origin ?? cluster?.groups[group]?.owner ?? reports[0]?.node ?? "";
  const request = { type: "service.stop-protecting", clusterId, group, node } as const;
  const addresses = cluster?.applications[group]?.endpoints.map(({ address }) => address) ?? [];
  return (
    <OperationForm
      title={t("title", { group })}
      action={t("action")}
      danger
      judged={request}
      draft={Number.isNaN(lastCopySeconds) ? null : { ...request, lastCopySeconds }}
    >
      <p>{t("text")}</p>
      {addresses.length > 0 ? (
        <p className="text-warn">{t("address", { addresses: addresses.join(", "), node })}</p>
      ) : null}
      <Choice
        label={t("node")}
        options={reports.map((each) => each.node)}
        textOf={(name) => (name === origin ? t("origin", { node: name }) : name)}
        value={node}
        onChange={choose}
      />
      <LastCopyField value={lastCopySeconds} onChange={setLastCopySeconds} />
      <p className="break-words text-ink-soft">
        {service && isSynced(service) ? t("copiesStay", { directory: service.directory }) : t("stays")}
      </p>
    </OperationForm>
  );
}
