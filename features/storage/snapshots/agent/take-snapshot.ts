import { stat } from "node:fs/promises";
import { setTimeout as pause } from "node:timers/promises";
import { requireMounted } from "@/agent/disks/mounts";
import { readCrmMon } from "@/agent/pacemaker/live";
import { runCommand } from "@/agent/run-command";
import type { ClusterDisk } from "@/compiler/editing/cluster-disks";
import { settingsOf } from "@/compiler/editing/disk-settings";
import { requireStore } from "@/features/storage/snapshots/agent/open-store";
import { SLOW, whileStoreLocked } from "@/features/storage/snapshots/agent/store";
import { requireRoom, sizeOfNext } from "@/features/storage/snapshots/model/room";
import {
  noSettings,
  type Snapshot,
  snapshotJob,
  stampOf,
  timeOf,
} from "@/features/storage/snapshots/protocol";
import { problemError } from "@/protocol/phrase";

/** Returns its name. */
export const takeSnapshot = (disk: ClusterDisk, purpose: Snapshot["purpose"]): Promise<string> =>
  whileStoreLocked(disk.resource, () => take(disk, purpose));

async function take(disk: ClusterDisk, purpose: Snapshot["purpose"]): Promise<string> {
  await requireMounted(disk);
  const settings = settingsOf(disk, snapshotJob) ?? noSettings;
  const store = await requireStore(disk);
  const { facts } = store;
  if (facts.snapshots.some(({ state }) => state === "merging"))
    throw problemError({ code: "snapshot.merging" });
  const sizeMib = sizeOfNext(facts, settings, purpose);
  requireRoom(facts, sizeMib);
  // Names count in seconds.
  if (facts.snapshots.some(({ name }) => Date.now() - timeOf(name) < 1000)) await pause(1000);
  // The services of a standby site are stopped, so there is nothing to freeze.
  const hook = purpose === "before-switch" ? null : settings.hook;
  if (hook) await requireHook(hook);
  const call = async (action: string) => hook && (await callHook(hook, action, disk));
  try {
    await call("freeze");
    // LVM flushes only a file system that lies directly on the volume.
    await runCommand("sync", ["--file-system", disk.mountPoint], SLOW);
    // The group may have moved while the hook ran.
    await requireMounted(disk);
    return await store.take(`${purpose}-${stampOf(Date.now())}`, sizeMib);
  } finally {
    await call("thaw");
  }
}

/** A hook that talks to a service fails while that is stopped, as in the last round of a site switch. */
async function callHook(hook: string, action: string, { mountPoint, services }: ClusterDisk): Promise<void> {
  try {
    await runCommand(hook, [action, mountPoint], SLOW);
  } catch (thrown) {
    const states = (await readCrmMon()).resources.filter(({ name }) => services.includes(name));
    if (states.length === 0 || states.some(({ active, pending }) => active || pending)) throw thrown;
  }
}

/** It runs as root, so only root may be able to change it. */
export async function requireHook(hook: string): Promise<void> {
  const found = await stat(hook).catch(() => null);
  if (!found?.isFile() || found.uid !== 0 || (found.mode & 0o122) !== 0o100)
    throw problemError({ code: "snapshot.bad-hook", params: { hook } });
}
