import { clusterReady } from "@/components/verbs/availability";
import { lazyDialog } from "@/components/verbs/lazy-dialog";
import type { Verb } from "@/components/verbs/verb";
import { clusterDialog } from "@/components/verbs/verb-actions";
import type { Target } from "@/components/verbs/verb-target";
import { undecidedStates } from "@/features/storage/replicated-disks/protocol";
import { diskOf } from "@/features/storage/replicated-disks/ui/upkeep-verbs";
import { applicationWith } from "@/protocol/application";

const chooseData = lazyDialog("choose-data", () =>
  import("@/features/storage/replicated-disks/ui/choose-data").then((m) => m.ChooseData),
);

const deleteDisk = lazyDialog("delete-replicated-disk", () =>
  import("@/features/storage/replicated-disks/ui/delete-disk").then((m) => m.DeleteDisk),
);

const hasDisk = ({ cluster, place }: Target): boolean =>
  place?.kind === "group" &&
  Boolean(applicationWith(cluster?.applications ?? {}, place.name)?.kinds.includes("replicated-disk"));

export const diskVerbs: readonly Verb[] = [
  {
    id: "new-replicated-disk",
    label: "replicatedDisks.verbs.new-replicated-disk",
    asks: "replicated-disk.create",
    on: ["cluster", "groups", "storage"],
    section: "make",
    unavailable: clusterReady,
    run: clusterDialog("new-replicated-disk", () =>
      import("@/features/storage/replicated-disks/ui/new-disk").then((m) => m.NewDisk),
    ),
  },
  {
    id: "choose-data",
    label: "replicatedDisks.verbs.choose-data",
    asks: "replicated-disk.keep-data",
    on: ["resource"],
    section: "state",
    concerns: (target) => diskOf(target) !== undefined,
    unavailable: (target) => {
      const { cluster, place } = target;
      const isUndecided = cluster?.replicatedDisks.some(
        ({ name, state }) =>
          place?.kind === "resource" && name === place.name && undecidedStates.includes(state),
      );
      return clusterReady(target) ?? (isUndecided ? null : "data-agrees");
    },
    run: ({ place }) =>
      place?.kind === "resource"
        ? { do: "dialog", dialog: chooseData({ clusterId: place.clusterId, resource: place.name }) }
        : null,
  },
  {
    id: "delete-replicated-disk",
    label: "replicatedDisks.verbs.delete-replicated-disk",
    asks: "replicated-disk.delete",
    on: ["group"],
    section: "end",
    concerns: hasDisk,
    unavailable: (target) => clusterReady(target) ?? (hasDisk(target) ? null : "no-replicated-disk"),
    run: ({ place }) =>
      place?.kind === "group"
        ? { do: "dialog", dialog: deleteDisk({ clusterId: place.clusterId, group: place.name }) }
        : null,
  },
];
