import type { ComponentType } from "react";
import { clusterReady } from "@/components/verbs/availability";
import { lazyDialog } from "@/components/verbs/lazy-dialog";
import type { Verb } from "@/components/verbs/verb";
import type { Target } from "@/components/verbs/verb-target";
import type { Why } from "@/components/verbs/why";
import { isMadeHere } from "@/features/storage/replicated-disks/model/upkeep-offers";
import type { ReplicatedDisk } from "@/features/storage/replicated-disks/protocol";
import type { DiskProps } from "@/features/storage/replicated-disks/ui/use-disk";

export const diskOf = ({ cluster, place }: Target): ReplicatedDisk | undefined =>
  cluster?.replicatedDisks.find(({ name }) => place?.kind === "resource" && name === place.name);

/** A command on the resource of a disk that the console created. */
function onDisk(
  kind: string,
  load: () => Promise<ComponentType<DiskProps>>,
  whyNot: (disk: ReplicatedDisk) => Why | null = () => null,
): Pick<Verb, "on" | "section" | "concerns" | "unavailable" | "run"> {
  const dialog = lazyDialog(kind, load);
  return {
    on: ["resource"],
    section: "state",
    concerns: (target) => diskOf(target) !== undefined,
    unavailable: (target) => {
      const disk = diskOf(target);
      return clusterReady(target) ?? (disk && isMadeHere(disk) ? whyNot(disk) : "not-own-disk");
    },
    run: ({ place }) =>
      place?.kind === "resource"
        ? { do: "dialog", dialog: dialog({ clusterId: place.clusterId, resource: place.name }) }
        : null,
  };
}

const whileBusy = ({ state, details }: ReplicatedDisk): Why | null =>
  ["protected", "differs"].includes(state) && !details?.progress ? null : "disk-busy";

export const upkeepVerbs: readonly Verb[] = [
  {
    id: "replication-settings",
    label: "replicatedDisks.verbs.replication-settings",
    asks: "replicated-disk.configure",
    ...onDisk("replication-settings", () =>
      import("@/features/storage/replicated-disks/ui/replication-settings").then(
        (m) => m.ReplicationSettings,
      ),
    ),
  },
  {
    id: "compare-copies",
    label: "replicatedDisks.verbs.compare-copies",
    asks: "replicated-disk.compare",
    ...onDisk(
      "compare-copies",
      () => import("@/features/storage/replicated-disks/ui/compare-copies").then((m) => m.CompareCopies),
      whileBusy,
    ),
  },
  {
    id: "repair-copies",
    label: "replicatedDisks.verbs.repair-copies",
    asks: "replicated-disk.repair",
    ...onDisk(
      "repair-copies",
      () => import("@/features/storage/replicated-disks/ui/compare-copies").then((m) => m.RepairCopies),
      (disk) => (disk.state === "differs" ? whileBusy(disk) : "no-differences"),
    ),
  },
  {
    id: "grow-disk",
    label: "replicatedDisks.verbs.grow-disk",
    asks: "replicated-disk.grow",
    ...onDisk(
      "grow-disk",
      () => import("@/features/storage/replicated-disks/ui/grow-disk").then((m) => m.GrowDisk),
      whileBusy,
    ),
  },
  {
    id: "replace-disk",
    label: "replicatedDisks.verbs.replace-disk",
    asks: "replicated-disk.replace",
    ...onDisk(
      "replace-disk",
      () => import("@/features/storage/replicated-disks/ui/replace-disk").then((m) => m.ReplaceDisk),
      ({ needDisk }) => (needDisk ? null : "no-failed-disk"),
    ),
  },
];
