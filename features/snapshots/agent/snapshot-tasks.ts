import { requireClusterDisk } from "@/agent/disks/cluster-disks";
import { isMounted } from "@/agent/disks/mounts";
import type { Executor } from "@/agent/tasks/task-context";
import { mountSnapshot, unmountSnapshot } from "@/features/snapshots/agent/mount-snapshot";
import { openStore, requireStore } from "@/features/snapshots/agent/open-store";
import { publicKeyFor } from "@/features/snapshots/agent/remote-shell";
import { removeSnapshots } from "@/features/snapshots/agent/remove-snapshots";
import { connect } from "@/features/snapshots/agent/rsync";
import { sendSnapshot } from "@/features/snapshots/agent/send-snapshot";
import { requireHook, takeSnapshot } from "@/features/snapshots/agent/take-snapshot";
import { requireRoom, requireRoomForSchedule } from "@/features/snapshots/model/room";
import type { snapshotTasks } from "@/features/snapshots/protocol";
import { problemError } from "@/protocol/phrase";

type Named = { resource: string; snapshot: string };

/** Only a snapshot of this disk: the name of any other volume is refused. */
async function find({ resource, snapshot: name }: Named, isStopped = false) {
  const disk = await requireClusterDisk(resource);
  const store = await requireStore(disk, isStopped);
  if (store.facts.snapshots.some(({ state }) => state === "merging"))
    throw problemError({ code: "snapshot.merging" });
  const snapshot = store.facts.snapshots.find((each) => each.name === name);
  if (!snapshot) throw problemError({ code: "snapshot.unknown", params: { snapshot: name } });
  return { disk, store, snapshot };
}

async function findUsable(named: Named, isStopped = false) {
  const found = await find(named, isStopped);
  if (found.snapshot.state === "full")
    throw problemError({ code: "snapshot.full", params: { snapshot: named.snapshot } });
  return found;
}

export const snapshotExecutors: { [Type in keyof typeof snapshotTasks]: Executor<Type> } = {
  async "snapshot.take"({ resource, purpose }) {
    const disk = await requireClusterDisk(resource);
    // First, because the reserve has room for only one of them.
    if (purpose) await removeSnapshots(disk, purpose);
    await takeSnapshot(disk, purpose ?? "manual");
    return {};
  },
  async "snapshot.check-settings"({ resource, settings }) {
    if (settings.hook) await requireHook(settings.hook);
    const disk = await requireClusterDisk(resource);
    const store = await ((await isMounted(disk)) ? requireStore : openStore)(disk);
    if (store) requireRoomForSchedule(store.facts, settings);
    return {};
  },
  async "snapshot.mount"({ mounted, ...named }) {
    const { disk, store, snapshot } = await (mounted ? findUsable : find)(named);
    await unmountSnapshot(snapshot);
    if (mounted) await mountSnapshot(disk, store, snapshot.name);
    return {};
  },
  async "snapshot.delete"(named) {
    const { store, snapshot } = await find(named);
    await unmountSnapshot(snapshot);
    await store.remove(snapshot.name);
    return {};
  },
  async "snapshot.check-rollback"(named) {
    const { store } = await findUsable(named);
    if (store.facts.kind === "thin") requireRoom(store.facts, 0);
    await store.checkRollback();
    return {};
  },
  async "snapshot.roll-back"(named, { signal }) {
    const { disk, store, snapshot } = await findUsable(named, true);
    if (await isMounted(disk)) throw problemError({ code: "disk.is-used", params: { device: disk.device } });
    await store.checkRollback();
    await unmountSnapshot(snapshot);
    await store.rollBack(snapshot.name, signal);
    return {};
  },
  "snapshot.make-key": async ({ id }) => ({ publicKey: await publicKeyFor(id) }),
  async "snapshot.check-destination"({ destination }, { signal }) {
    await connect(destination, { create: true, signal });
    return {};
  },
  async "snapshot.send"({ resource, destination }, { signal }) {
    await sendSnapshot(await requireClusterDisk(resource), destination, { verify: true, signal });
    return {};
  },
};
