import { always, clusterReady } from "@/components/verbs/availability";
import { inCluster, type Verb } from "@/components/verbs/verb";
import { clusterDialog } from "@/components/verbs/verb-actions";

export const storageVerbs: readonly Verb[] = [
  {
    id: "storage",
    label: "storage.verbs.storage",
    asks: null,
    on: inCluster,
    section: "look",
    unavailable: always,
    run: ({ cluster }) => cluster && { do: "go", place: { kind: "storage", clusterId: cluster.id } },
  },
  {
    id: "rescan-disks",
    label: "storage.verbs.rescan-disks",
    asks: "cluster.rescan-disks",
    on: inCluster,
    section: "state",
    menus: { storage: { endOf: "more" } },
    unavailable: clusterReady,
    run: clusterDialog("rescan-disks", () =>
      import("@/features/storage/disks/ui/rescan-disks").then((m) => m.RescanDisks),
    ),
  },
  {
    id: "new-cluster-disk",
    label: "storage.verbs.new-cluster-disk",
    asks: "replicated-disk.create",
    on: ["cluster", "groups", "storage"],
    section: "make",
    unavailable: clusterReady,
    run: clusterDialog("new-cluster-disk", () =>
      import("@/features/storage/disks/ui/new-cluster-disk").then((m) => m.NewClusterDisk),
    ),
  },
];
