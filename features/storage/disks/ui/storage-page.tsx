"use client";
import type { ComponentType } from "react";
import { useTranslations } from "use-intl";
import { Queries } from "@/components/console/queries";
import { useCluster, useConsole } from "@/components/console/use-console";
import { ObjectList } from "@/components/list/object-list";
import { WarningNotice } from "@/components/ui/warning-notice";
import { VerbButton } from "@/components/verbs/verb-button";
import { UnfinishedDisks } from "@/features/storage/disks/ui/unfinished-disks";
import { useStorageRows } from "@/features/storage/disks/ui/use-storage-rows";
import type { ClusterState } from "@/protocol/console-state";

const verbs = [
  "new-cluster-disk",
  "new-database",
  "connect-iscsi",
  "new-iscsi-target",
  "new-remote-site",
  "synchronise-folder",
  "watch-files",
  "rescan-disks",
] as const;

/** What other features show below the list, by name. */
type Panels = Record<string, ComponentType<{ cluster: ClusterState }>>;

/** Every disk of a cluster's nodes, what is on it and who uses it. */
export function StoragePage({ clusterId, panels }: { clusterId: string; panels: Panels }) {
  const cluster = useCluster(clusterId);
  return cluster ? (
    <Queries>
      <Storage cluster={cluster} panels={panels} />
    </Queries>
  ) : null;
}

function Storage({ cluster, panels }: { cluster: ClusterState; panels: Panels }) {
  const t = useTranslations("storage");
  const rows = useStorageRows(cluster);
  const servers = useConsole((state) => state.servers);
  const silent = Object.values(cluster.nodes).filter(({ serverId }) => !servers?.[serverId]?.report);
  return (
    <div className="flex h-full flex-col bg-surface">
      {silent.length > 0 ? (
        <WarningNotice label={t("noReport")} actions={null}>
          {t("noReportOf", { nodes: silent.map(({ name }) => name).join(", ") })}
        </WarningNotice>
      ) : null}
      <UnfinishedDisks clusterId={cluster.id} />
      <div className="flex flex-wrap gap-2 border-line border-b px-4 py-2">
        {verbs.map((id) => (
          <VerbButton key={id} id={id} on={{ kind: "storage", clusterId: cluster.id }} />
        ))}
      </div>
      <div className="min-h-0 flex-1">
        <ObjectList title={t("title", { name: cluster.name })} list="storage" rows={rows}>
          {rows.length === 0 ? <p className="px-4 text-ink-soft">{t("none")}</p> : null}
        </ObjectList>
      </div>
      <div className="max-h-[60%] overflow-y-auto">
        {Object.entries(panels).map(([name, Panel]) => (
          <Panel key={name} cluster={cluster} />
        ))}
      </div>
    </div>
  );
}
