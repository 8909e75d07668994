import { diskJobCommand } from "@/agent/disks/disk-job-command";
import { isMounted } from "@/agent/disks/mounts";
import type { ClusterDisk } from "@/compiler/editing/cluster-disks";
import { recordRun } from "@/features/storage/snapshots/agent/last-runs";
import { openStore } from "@/features/storage/snapshots/agent/open-store";
import { sendIfDue } from "@/features/storage/snapshots/agent/send-snapshot";
import { whileStoreLocked } from "@/features/storage/snapshots/agent/store";
import { takeSnapshot } from "@/features/storage/snapshots/agent/take-snapshot";
import { exportDestination } from "@/features/storage/snapshots/model/export-destination";
import { isNearlyFull } from "@/features/storage/snapshots/model/room";
import { expired, intervalOf, isDue } from "@/features/storage/snapshots/model/schedule";
import {
  exportJob,
  type Snapshot,
  type SnapshotSettings,
  snapshotJob,
  timeOf,
} from "@/features/storage/snapshots/protocol";

export const snapshotCommands = [
  diskJobCommand(snapshotJob, "takes the snapshots that are due, and deletes old ones", followSchedule),
  diskJobCommand(exportJob, "exports the disks that are due", async (disk, settings) => {
    if (settings.everyMinutes) await sendIfDue(disk, exportDestination(settings), settings.everyMinutes);
  }),
] as const;

async function followSchedule(disk: ClusterDisk, settings: SnapshotSettings): Promise<void> {
  const intervalMs = intervalOf(settings);
  if (intervalMs === null) return;
  const pruneNow = () => whileStoreLocked(disk.resource, () => prune(disk, settings));
  const newest = (await pruneNow()).at(-1);
  if (!(await isMounted(disk)) || !isDue(newest?.at ?? null, intervalMs, Date.now())) return;
  await recordRun(disk.resource, "schedule", async () => timeOf(await takeSnapshot(disk, "scheduled")));
  await pruneNow();
}

/** Returns the scheduled snapshots that are left. A pool that is nearly full also loses its oldest, but never its last. */
async function prune(disk: ClusterDisk, settings: SnapshotSettings): Promise<Snapshot[]> {
  const store = await openStore(disk);
  // Every snapshot is a way out for a half-restored disk.
  if (!store || store.facts.rollback) return [];
  const gone = expired(store.facts.snapshots, settings);
  const left = store.facts.snapshots.filter((each) => each.purpose === "scheduled" && !gone.includes(each));
  if (isNearlyFull(store.facts) && gone.length === 0 && left.length > 1 && !left[0]?.mountPoint)
    gone.push(...left.splice(0, 1));
  for (const { name } of gone) await store.remove(name);
  return left;
}
