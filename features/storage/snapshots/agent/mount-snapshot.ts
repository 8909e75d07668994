import { mkdir, rmdir } from "node:fs/promises";
import { basename, join } from "node:path";
import { isMounted, whileHeld } from "@/agent/disks/mounts";
import { makePrivateFolder } from "@/agent/disks/private-folder";
import { runCommand } from "@/agent/run-command";
import type { ClusterDisk } from "@/compiler/editing/cluster-disks";
import { SLOW, type Store } from "@/features/storage/snapshots/agent/store";
import { isReplicated } from "@/features/storage/snapshots/model/rollback";
import { SNAPSHOT_FOLDER, type Snapshot } from "@/features/storage/snapshots/protocol";
import { problemError } from "@/protocol/phrase";

/** For the snapshots of a node that does not use the disk now. */
const STANDBY_FOLDER = "/run/understudy/snapshots";

/**
 * Only root can open its folder: a web or file server must not serve deleted files.
 * Hold the store's lock, as a mount can fail while LVM adds or removes another snapshot of the volume.
 */
export async function mountSnapshot(disk: ClusterDisk, store: Store, name: string): Promise<void> {
  const mountIn = async (parent: string) => {
    const folder = join(parent, name);
    await mkdir(folder, { recursive: true });
    await store.mount(name, folder);
  };
  if (await isMounted(disk)) {
    await whileHeld(disk, (root) => makePrivateFolder(join(root, SNAPSHOT_FOLDER)));
    return whileHeld(disk, mountIn, SNAPSHOT_FOLDER);
  }
  // Only the volumes below DRBD belong to this node. Any other mount would keep the disk here, and a move would end in fencing.
  if (!isReplicated(disk) || store.facts.kind === "btrfs")
    throw problemError({ code: "snapshot.mount-offline", params: { disk: disk.resource } });
  return mountIn(await makePrivateFolder(STANDBY_FOLDER));
}

export async function unmountSnapshot({ name, mountPoint }: Snapshot): Promise<void> {
  if (!mountPoint) return;
  await runCommand("umount", [mountPoint], SLOW);
  if (basename(mountPoint) === name) await rmdir(mountPoint);
}
