"use client";
import { useTranslations } from "use-intl";
import { Queries } from "@/components/console/queries";
import { useCluster, useConsole } from "@/components/console/use-console";
import { ObjectList } from "@/components/list/object-list";
import { useGo } from "@/components/place/use-place";
import { TabPane } from "@/components/ui/tab-pane";
import { WarningNotice } from "@/components/ui/warning-notice";
import { VerbButton } from "@/components/verbs/verb-button";
import { VerbMenuButton } from "@/components/verbs/verb-menu-button";
import { type StorageTab, storageTabs } from "@/features/storage/disks/page";
import { DataTable } from "@/features/storage/disks/ui/data-table";
import { UnfinishedDisks } from "@/features/storage/disks/ui/unfinished-disks";
import { useStorageRows } from "@/features/storage/disks/ui/use-storage-rows";
import { TargetPanels } from "@/features/storage/iscsi-target/ui/target-panels";
import { KeptSpaces } from "@/features/storage/replicated-disks/ui/kept-spaces";
import { TransportPanel } from "@/features/storage/shared-disks/ui/transport-panel";
import type { ClusterState } from "@/protocol/console-state";

const newVerbs = [
  "new-cluster-disk",
  "new-database",
  "synchronise-folder",
  "watch-files",
  "new-remote-site",
  "new-iscsi-target",
] as const;

const contents = { data: DataTable, devices: Devices, connections: Connections };

/** A cluster's disks, databases and folders; the nodes' devices; and their connections to arrays and initiators. */
export function StoragePage({ clusterId, tab = "data" }: { clusterId: string; tab?: StorageTab }) {
  const t = useTranslations("storage");
  const go = useGo();
  const cluster = useCluster(clusterId);
  const servers = useConsole((state) => state.servers);
  if (!cluster) return null;
  const here = { kind: "storage", clusterId } as const;
  const silent = Object.values(cluster.nodes).filter(({ serverId }) => !servers?.[serverId]?.report);
  const pages = storageTabs.map((id) => {
    const Content = contents[id];
    return { id, label: t(`tabs.${id}`), content: <Content cluster={cluster} />, isFlush: true };
  });
  return (
    <Queries>
      <div className="flex h-full flex-col bg-surface">
        <header className="flex items-center justify-between gap-2 px-4 py-2">
          <h1 className="truncate font-semibold text-lg">{t("title", { name: cluster.name })}</h1>
          <VerbMenuButton label={t("new")} ids={newVerbs} on={here} />
        </header>
        {silent.length > 0 ? (
          <WarningNotice label={t("noReport")} actions={null}>
            {t("noReportOf", { nodes: silent.map(({ name }) => name).join(", ") })}
          </WarningNotice>
        ) : null}
        <UnfinishedDisks clusterId={clusterId} />
        <KeptSpaces clusterId={clusterId} />
        <div className="min-h-0 flex-1">
          <TabPane pages={pages} value={tab} onChange={(id) => go({ ...here, tab: id as StorageTab })} />
        </div>
      </div>
    </Queries>
  );
}

function Devices({ cluster }: { cluster: ClusterState }) {
  const t = useTranslations("storage");
  const rows = useStorageRows(cluster);
  return (
    <ObjectList title={t("devices")} list="storage" rows={rows}>
      {rows.length === 0 ? <p className="px-4 text-ink-soft">{t("none")}</p> : null}
      <VerbButton id="rescan-disks" on={{ kind: "storage", clusterId: cluster.id }} className="m-3" />
    </ObjectList>
  );
}

function Connections({ cluster }: { cluster: ClusterState }) {
  const t = useTranslations("storage");
  return (
    <>
      <div className="flex flex-wrap items-center justify-between gap-2 px-4 py-3">
        <p className="text-ink-soft">{t("connections")}</p>
        <VerbButton id="connect-iscsi" on={{ kind: "storage", clusterId: cluster.id }} />
      </div>
      <TransportPanel cluster={cluster} />
      <TargetPanels cluster={cluster} />
    </>
  );
}
