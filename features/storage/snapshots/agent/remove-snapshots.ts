import type { ClusterDisk } from "@/compiler/editing/cluster-disks";
import { unmountSnapshot } from "@/features/storage/snapshots/agent/mount-snapshot";
import { openStore } from "@/features/storage/snapshots/agent/open-store";
import { whileStoreLocked } from "@/features/storage/snapshots/agent/store";
import type { Snapshot } from "@/features/storage/snapshots/protocol";

export const removeSnapshots = (disk: ClusterDisk, purpose: Snapshot["purpose"]): Promise<void> =>
  whileStoreLocked(disk.resource, async () => {
    const store = await openStore(disk);
    for (const snapshot of store?.facts.snapshots.filter((each) => each.purpose === purpose) ?? []) {
      await unmountSnapshot(snapshot);
      await store?.remove(snapshot.name);
    }
  });
