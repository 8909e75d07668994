import { readClusterDisks } from "@/agent/disks/cluster-disks";
import { withoutHanging } from "@/agent/disks/without-hanging";
import { readRuns } from "@/features/storage/snapshots/agent/last-runs";
import { openStore } from "@/features/storage/snapshots/agent/open-store";

/** On a busy server with several disks, LVM always answers late. Tasks read the store again before they act. */
const LATE_MS = 30_000;

export const readSnapshots = withoutHanging(
  async () =>
    Promise.all(
      (await readClusterDisks()).map(async (disk) => ({
        resource: disk.resource,
        store: (await openStore(disk))?.facts ?? null,
        runs: await readRuns(disk.resource),
      })),
    ),
  { lateMs: LATE_MS },
);
