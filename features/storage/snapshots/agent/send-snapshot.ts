import { join } from "node:path";
import { isMounted, requireMounted, whileHeld } from "@/agent/disks/mounts";
import { bytesIn } from "@/agent/disks/rsync-with-progress";
import type { TaskContext } from "@/agent/tasks/task-context";
import { whileLocked } from "@/agent/while-locked";
import type { ClusterDisk } from "@/compiler/editing/cluster-disks";
import { readRuns, recordRun } from "@/features/storage/snapshots/agent/last-runs";
import { mountSnapshot } from "@/features/storage/snapshots/agent/mount-snapshot";
import { openStore, requireStore } from "@/features/storage/snapshots/agent/open-store";
import { removeSnapshots } from "@/features/storage/snapshots/agent/remove-snapshots";
import { connect } from "@/features/storage/snapshots/agent/rsync";
import { whileStoreLocked } from "@/features/storage/snapshots/agent/store";
import { takeSnapshot } from "@/features/storage/snapshots/agent/take-snapshot";
import { isDue } from "@/features/storage/snapshots/model/schedule";
import {
  COMPLETE,
  type Destination,
  SNAPSHOT_FOLDER,
  stampOf,
  timeOf,
} from "@/features/storage/snapshots/protocol";
import { problemError } from "@/protocol/phrase";

/** Of a transfer that a person has asked for. Only such a copy is read back. */
type Job = Pick<TaskContext, "signal" | "progress">;

/** For timers. A transfer that failed is retried at their next run. */
export async function sendIfDue(
  disk: ClusterDisk,
  destination: Destination,
  everyMinutes: number,
): Promise<void> {
  if (!(await isMounted(disk))) return whileLocked(disk.resource, () => removeSnapshots(disk, "transfer"));
  const last = (await readRuns(disk.resource)).find(({ id }) => id === destination.record);
  if (isDue(last?.recoveryPoint ?? null, everyMinutes * 60_000, Date.now()))
    await sendSnapshot(disk, destination);
}

/** Copies the files of a new snapshot. Old copies are deleted only after the new one is complete. */
export const sendSnapshot = (disk: ClusterDisk, destination: Destination, job?: Job): Promise<void> =>
  whileLocked(
    disk.resource,
    () =>
      recordRun(disk.resource, destination.record, async () => {
        await requireMounted(disk);
        // Those that a crash or a failover left behind.
        await removeSnapshots(disk, "transfer");
        return send(disk, destination, job).finally(() => removeSnapshots(disk, "transfer"));
      }),
    job?.signal,
  );

/** Returns the time of the snapshot. */
async function send(disk: ClusterDisk, destination: Destination, job?: Job): Promise<number> {
  const { directory, copies } = await connect(destination, { signal: job?.signal });
  const earlier = copies.map(({ name }) => name);
  const complete = copies.filter(({ isComplete }) => isComplete).map(({ name }) => name);
  // An interrupted copy saves sending its files again.
  const bases = [...new Set([...earlier.slice(-1), ...complete.slice(-1)])];
  for (const old of earlier) if (!bases.includes(old) && !complete.includes(old)) await directory.remove(old);

  const snapshot = await takeSnapshot(disk, "transfer");
  await whileStoreLocked(disk.resource, async () => mountSnapshot(disk, await requireStore(disk), snapshot));
  // The newest copy must sort last, even if a clock was wrong.
  const name = stampOf(Math.max(timeOf(snapshot), ...earlier.map((old) => timeOf(old) + 1000)));
  const transfer = async (held: string) => {
    const folder = join(held, snapshot);
    const total = job ? await bytesIn(folder, SNAPSHOT_FOLDER, job.signal) : 0;
    // Copying and comparing count half each.
    const show = (before: number) => (bytes: number) =>
      job?.progress({ done: Math.floor((before + Math.min(bytes, total)) / 2), total });
    await directory.copy(folder, name, { bases, isFirst: complete.length === 0 }, show(0));
    const file = job && (await directory.compare(folder, name, show(total)));
    if (file) throw problemError({ code: "snapshot.copy-differs", params: { file } });
  };
  await whileHeld(disk, transfer, SNAPSHOT_FOLDER);
  // If Pacemaker unmounted the snapshot, rsync has copied an empty folder.
  const copied = (await openStore(disk))?.facts.snapshots.find((each) => each.name === snapshot);
  if (!copied?.mountPoint) throw problemError({ code: "disk.not-mounted", params: { disk: disk.resource } });
  if (copied.state === "full") throw problemError({ code: "snapshot.full", params: { snapshot } });
  await directory.touch(name + COMPLETE);

  const kept = [...complete, name].slice(-destination.keep);
  for (const old of new Set([...complete, ...bases])) if (!kept.includes(old)) await directory.remove(old);
  return timeOf(snapshot);
}
