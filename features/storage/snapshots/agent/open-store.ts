import type { ClusterDisk } from "@/compiler/editing/cluster-disks";
import { openBtrfsStore } from "@/features/storage/snapshots/agent/btrfs-store";
import { openLvmStore } from "@/features/storage/snapshots/agent/lvm-store";
import type { Store } from "@/features/storage/snapshots/agent/store";
import { problemError } from "@/protocol/phrase";

/** null: this server cannot take snapshots of the disk now. Never LVM for btrfs: the kernel would confuse the two devices. */
export const openStore = (disk: ClusterDisk, isStopped = false): Promise<Store | null> =>
  disk.fileSystem === "btrfs" ? openBtrfsStore(disk, isStopped) : openLvmStore(disk);

export async function requireStore(disk: ClusterDisk, isStopped = false): Promise<Store> {
  const store = await openStore(disk, isStopped);
  if (!store) throw problemError({ code: "snapshot.impossible", params: { disk: disk.resource } });
  return store;
}
