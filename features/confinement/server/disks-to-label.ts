import { type ClusterDisk, clusterDisksOf } from "@/compiler/editing/cluster-disks";
import { programsOf, serviceOf } from "@/features/confinement/model/services";
import type { DataType } from "@/features/confinement/protocol";
import type { Definition } from "@/protocol/definition";
import { requireGroup } from "@/server/operations/steps/member-steps";

export interface DiskToLabel extends ClusterDisk {
  /** null: no known service uses it, or several that need different labels. */
  dataType: DataType | null;
  /** A new service needs another label than the disk's present one. */
  hasRivals?: true;
}

const disksOf = (definition: Definition): (DiskToLabel & { isMixed: boolean })[] =>
  clusterDisksOf(definition).map((disk) => {
    const users = requireGroup(definition, disk.group).resources.filter(({ name }) =>
      disk.services.includes(name),
    );
    const [only = null, ...more] = new Set(
      users.flatMap((user) => serviceOf(programsOf(user))?.dataType ?? []),
    );
    return { ...disk, dataType: more.length === 0 ? only : null, isMixed: more.length > 0 };
  });

/** The disks that a change adds, and those that get a service, under the names that they have when they are labelled. */
export function disksToLabel(before: Definition, after: Definition): Record<"added" | "used", DiskToLabel[]> {
  const earlier = disksOf(before);
  const pairs = disksOf(after).map((disk) => ({
    disk,
    old: earlier.find(({ device, mountPoint }) => device === disk.device && mountPoint === disk.mountPoint),
  }));
  return {
    added: pairs.flatMap(({ disk, old }) => (old ? [] : disk)),
    used: pairs.flatMap(({ disk: { dataType, isMixed }, old }): DiskToLabel[] => {
      if (old && isMixed && !old.isMixed) return [{ ...old, hasRivals: true }];
      return old && dataType && dataType !== old.dataType ? [{ ...old, dataType }] : [];
    }),
  };
}
