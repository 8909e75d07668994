import type { StoreFacts } from "@/features/storage/snapshots/protocol";
import type { ClusterState } from "@/protocol/console-state";

export const isReplicated = ({ device }: { device: string }): boolean => device.startsWith("/dev/drbd");

/** A half-restored disk cannot do without this snapshot. */
export const isPinned = ({ rollback }: StoreFacts, name: string): boolean => rollback?.snapshot === name;

type Source = { node: string; snapshot: string; at: number };

/** null: the disk is not known to be half restored. `source` null: no node reports a usable snapshot of that name. */
export function unfinishedRollback(
  { snapshotDisks, resources }: Pick<ClusterState, "snapshotDisks" | "resources">,
  resource: string,
): { percent: number; isRunning: boolean; source: Source | null } | null {
  // A disconnected copy may still have the record of a rollback that has ended.
  if (resources[resource]?.state === "online") return null;
  const stores = snapshotDisks.find((disk) => disk.resource === resource)?.stores ?? [];
  const found = stores.flatMap(({ rollback }): { percent: number; source: Source | null }[] => {
    if (!rollback) return [];
    for (const store of stores) {
      const snapshot = store.snapshots.find(
        ({ name, state }) => name === rollback.snapshot && state === "usable",
      );
      if (!snapshot) continue;
      const source = { node: store.node, snapshot: snapshot.name, at: snapshot.at };
      return isPinned(store, snapshot.name) ? [{ percent: rollback.percent, source }] : [];
    }
    return [{ percent: rollback.percent, source: null }];
  });
  const first = found.find(({ source }) => source) ?? found[0];
  return first ? { ...first, isRunning: stores.some(({ rollback }) => rollback?.isRunning) } : null;
}
