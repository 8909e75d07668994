import { clusterReady } from "@/components/verbs/availability";
import type { Verb } from "@/components/verbs/verb";
import { clusterDialog } from "@/components/verbs/verb-actions";

export const sharedDiskVerbs: readonly Verb[] = [
  {
    id: "new-shared-disk",
    label: "sharedDisks.verbs.new-shared-disk",
    asks: "shared-disk.create",
    on: ["cluster", "storage"],
    section: "make",
    unavailable: clusterReady,
    run: clusterDialog("new-shared-disk", () =>
      import("@/features/storage/shared-disks/ui/new-shared-disk").then((m) => m.NewSharedDisk),
    ),
  },
  {
    id: "connect-iscsi",
    label: "sharedDisks.verbs.connect-iscsi",
    asks: "iscsi.connect",
    on: ["cluster", "storage"],
    section: "state",
    unavailable: clusterReady,
    run: clusterDialog("connect-iscsi", () =>
      import("@/features/storage/shared-disks/ui/connect-target").then((m) => m.ConnectTarget),
    ),
  },
  {
    id: "disconnect-iscsi",
    label: "sharedDisks.verbs.disconnect-iscsi",
    asks: "iscsi.disconnect",
    on: ["cluster", "storage"],
    section: "end",
    unavailable: clusterReady,
    run: clusterDialog("disconnect-iscsi", () =>
      import("@/features/storage/shared-disks/ui/disconnect-target").then((m) => m.DisconnectTarget),
    ),
  },
  {
    id: "fence-by-reservations",
    label: "sharedDisks.verbs.fence-by-reservations",
    asks: "shared-disk.reserve",
    on: ["cluster", "storage"],
    section: "state",
    unavailable: clusterReady,
    run: clusterDialog("fence-by-reservations", () =>
      import("@/features/storage/shared-disks/ui/fence-by-reservations").then((m) => m.FenceByReservations),
    ),
  },
];
