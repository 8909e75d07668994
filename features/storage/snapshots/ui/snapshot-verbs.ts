import { clusterReady } from "@/components/verbs/availability";
import { lazyDialog } from "@/components/verbs/lazy-dialog";
import { inCluster, type Verb } from "@/components/verbs/verb";
import type { Target } from "@/components/verbs/verb-target";
import { unfinishedRollback } from "@/features/storage/snapshots/model/rollback";
import { snapshotToEnlarge } from "@/features/storage/snapshots/model/room";

const finishRollback = lazyDialog("finish-rollback", () =>
  import("@/features/storage/snapshots/ui/finish-rollback").then((m) => m.FinishRollback),
);
const enlargeSnapshot = lazyDialog("enlarge-snapshot", () =>
  import("@/features/storage/snapshots/ui/enlarge-snapshot").then((m) => m.EnlargeSnapshot),
);

const disksOf = ({ cluster, place }: Target) =>
  cluster?.snapshotDisks.filter(({ resource }) => place?.kind !== "resource" || resource === place.name) ??
  [];

const halfRestoredDisk = (target: Target) =>
  disksOf(target).find(({ resource }) => {
    const rollback = target.cluster && unfinishedRollback(target.cluster, resource);
    return rollback?.source && !rollback.isRunning;
  })?.resource;

const fillingSnapshot = (target: Target) =>
  disksOf(target).flatMap(({ resource, stores }) => {
    const found = snapshotToEnlarge(stores);
    return found ? [{ resource, ...found }] : [];
  })[0];

/** Each acts on the chosen disk, or on the cluster's first disk that needs it. */
export const snapshotVerbs: readonly Verb[] = [
  {
    id: "finish-rollback",
    label: "snapshots.verbs.finish-rollback",
    asks: "snapshot.roll-back",
    on: inCluster,
    menus: { storage: { endOf: "more" } },
    section: "state",
    unavailable: (target) => clusterReady(target) ?? (halfRestoredDisk(target) ? null : "no-rollback"),
    run: (target) =>
      target.cluster && {
        do: "dialog",
        dialog: finishRollback({ clusterId: target.cluster.id, resource: halfRestoredDisk(target) ?? "" }),
      },
  },
  {
    id: "enlarge-snapshot",
    label: "snapshots.verbs.enlarge-snapshot",
    asks: "snapshot.enlarge",
    on: inCluster,
    menus: { storage: { endOf: "more" } },
    section: "state",
    unavailable: (target) => clusterReady(target) ?? (fillingSnapshot(target) ? null : "no-filling-snapshot"),
    run: (target) => {
      const named = fillingSnapshot(target) ?? { resource: "", node: "", snapshot: "" };
      return (
        target.cluster && {
          do: "dialog",
          dialog: enlargeSnapshot({ clusterId: target.cluster.id, ...named }),
        }
      );
    },
  },
];
