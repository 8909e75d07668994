import type { DataKind, DataPanel } from "@/components/data-sets/data-kind";
import { databaseKind } from "@/features/database-replication/ui/database-kind";
import { DatabasePanels } from "@/features/database-replication/ui/database-panels";
import { RemoteSitePanels } from "@/features/storage/remote-site/ui/remote-site-panels";
import { replicatedDiskKind } from "@/features/storage/replicated-disks/ui/replicated-disk-kind";
import { ReplicatedDiskPanels } from "@/features/storage/replicated-disks/ui/replicated-disk-panels";
import { sharedDiskKind } from "@/features/storage/shared-disks/ui/shared-disk-kind";
import { SharedDiskPanel } from "@/features/storage/shared-disks/ui/shared-disk-panel";
import { SnapshotPanels } from "@/features/storage/snapshots/ui/snapshot-panels";
import { folderKind } from "@/features/storage/synced-folders/ui/folder-kind";
import { FolderPanels } from "@/features/storage/synced-folders/ui/folder-panels";

/** What features show of data, on Storage and on an application's page. Separate from ui.ts, so that it loads with these pages. */

export const dataKinds: Readonly<Record<string, DataKind>> = {
  database: databaseKind,
  "replicated-disk": replicatedDiskKind,
  "shared-disk": sharedDiskKind,
  folder: folderKind,
};

export const dataPanels: Readonly<Record<string, DataPanel>> = {
  DatabasePanels,
  ReplicatedDiskPanels,
  SharedDiskPanel,
  FolderPanels,
  SnapshotPanels,
  RemoteSitePanels,
};
