import { DatabasePanels } from "@/features/database-replication/ui/database-panels";
import { TargetPanels } from "@/features/iscsi-target/ui/target-panels";
import { RemoteSitePanels } from "@/features/remote-site/ui/remote-site-panels";
import { ReplicatedDiskPanels } from "@/features/replicated-disks/ui/replicated-disk-panels";
import { SharedDiskPanel, TransportPanel } from "@/features/shared-disks/ui/shared-disk-panel";
import { SnapshotPanels } from "@/features/snapshots/ui/snapshot-panels";
import { StoragePage } from "@/features/storage/ui/storage-page";
import { FolderPanels } from "@/features/synced-folders/ui/folder-panels";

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
