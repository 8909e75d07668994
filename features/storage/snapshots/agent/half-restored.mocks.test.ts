import { expect, it, vi } from "vitest";
import { snapshotCommands } from "@/features/storage/snapshots/agent/snapshot-commands";
import { snapshotExecutors } from "@/features/storage/snapshots/agent/snapshot-tasks";

const { disk, store } = vi.hoisted(() => {
  const settings = { hourly: 2, daily: 0, weekly: 0, sizeMib: null, hook: null };
  const snapshots = ["old", "new"].map((name, hour) => ({
    name,
    at: hour * 3_600_000,
    purpose: "scheduled",
    state: "usable",
    mountPoint: null,
  }));
  return {
    disk: {
      resource: "Files",
      device: "/dev/none",
      meta: { "understudy-take-snapshots": JSON.stringify(settings) },
    },
    store: {
      facts: { kind: "thin", usedPercent: 81, snapshots },
      remove: vi.fn(),
      isWritable: async () => true,
    },
  };
});
vi.mock("@/agent/disks/cluster-disks", () => ({
  readClusterDisks: async () => [disk],
  requireClusterDisk: async () => disk,
}));
vi.mock("@/features/storage/snapshots/agent/open-store", () => ({
  openStore: async () => store,
  requireStore: async () => store,
}));
vi.mock("@/agent/while-locked", () => ({ whileLocked: (_: string, work: () => unknown) => work() }));

const named = { resource: "Files", snapshot: "old" };
const check = (more = {}) => snapshotExecutors["snapshot.check-rollback"]({ ...named, ...more }, {} as never);

it("a nearly full pool refuses a rollback and loses its oldest snapshot, unless the disk is half restored", async () => {
  await expect(check()).rejects.toThrow(/81 % full/);
  await snapshotCommands[0].run();
  expect(store.remove.mock.calls).toEqual([["old"]]);

  Object.assign(store.facts, { rollback: { snapshot: "old" } });
  await check();
  await snapshotCommands[0].run();
  expect(store.remove).toHaveBeenCalledOnce();
});

it("a rollback whose snapshot cannot be given room for a resync needs consent (L4)", async () => {
  const snapshots = [{ name: "old", state: "usable", room: { bytes: 2 ** 25, usedPercent: 50 } }];
  Object.assign(store, { facts: { kind: "lvm", freeBytes: 0, resyncBytes: 2 ** 30, snapshots } });
  await expect(check({ acceptCrashRisk: false })).rejects.toThrow(/destroy both/);
  await check({ acceptCrashRisk: true });
});

const thin = { kind: "thin", usedPercent: 10, snapshots: [{ name: "old", state: "usable" }] };

it("the snapshot of a half-restored disk cannot be mounted, which would replay its journal", async () => {
  Object.assign(store, { facts: { ...thin, rollback: { snapshot: "old" } } });
  await expect(snapshotExecutors["snapshot.mount"]({ ...named, mounted: true }, {} as never)).rejects.toThrow(
    /Finish the rollback/,
  );
});

it.each(["by-uuid", "by-label"])(
  "a rollback that would erase the disk's name in %s is refused",
  async (kind) => {
    Object.assign(store, { facts: thin });
    disk.device = `/dev/disk/${kind}/files`;
    await expect(check()).rejects.toThrow(/name disappears/);
  },
);
