import { DatabasePanels } from "@/features/database-replication/ui/database-panels";
import { StoragePage } from "@/features/storage/disks/ui/storage-page";
import { TargetPanels } from "@/features/storage/iscsi-target/ui/target-panels";
import { RemoteSitePanels } from "@/features/storage/remote-site/ui/remote-site-panels";
import { ReplicatedDiskPanels } from "@/features/storage/replicated-disks/ui/replicated-disk-panels";
import { SharedDiskPanel, TransportPanel } from "@/features/storage/shared-disks/ui/shared-disk-panel";
import { SnapshotPanels } from "@/features/storage/snapshots/ui/snapshot-panels";
import { FolderPanels } from "@/features/storage/synced-folders/ui/folder-panels";

/** What features show below the list of disks. One line per feature. Separate from ui.ts, so that it loads with the page. */
const panels = {
  ReplicatedDiskPanels,
  SharedDiskPanel,
  TargetPanels,
  SnapshotPanels,
  RemoteSitePanels,
  FolderPanels,
  TransportPanel,
  DatabasePanels,
};

export const StorageWithPanels = ({ clusterId }: { clusterId: string }) => (
  <StoragePage clusterId={clusterId} panels={panels} />
);
