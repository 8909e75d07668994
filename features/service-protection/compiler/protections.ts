import { clusterDisksOf } from "@/compiler/editing/cluster-disks";
import { valuesOf } from "@/compiler/editing/name-values";
import { serviceOf } from "@/features/service-protection/model/data-resource";
import type { ProtectedService } from "@/features/service-protection/protocol";
import { FOLDER_AGENT } from "@/features/storage/synced-folders/protocol";
import { plainTypeOf, systemdTypeOf } from "@/protocol/unit-resource";
import { isInDirectory } from "@/protocol/unmounted-data";

/** A protected service in a cluster's configuration. */
export interface Protection {
  service: ProtectedService;
  group: string;
  /** The resource that mounts its folders. */
  resource: string;
  /** The resource that mounts its disk before that. */
  disk: string | undefined;
  /** Or the resource that synchronises its folder, and the id of that folder. */
  sync: string | undefined;
  folderId: string | undefined;
  /** By unit: the resource that runs it after that. */
  unitResources: Record<string, string | undefined>;
  /** The cluster runs its units. */
  isFinished: boolean;
}

export const protectionsOf = (cluster: Parameters<typeof clusterDisksOf>[0]): Protection[] =>
  (cluster.configuration.resources ?? []).flatMap((group) => {
    if (group.element !== "group") return [];
    const members = group.members
      .filter((each) => each.element === "primitive")
      .map((each) => ({
        id: each.id,
        type: [each.class, each.provider, each.type].filter(Boolean).join(":"),
        parameters: valuesOf(each.instanceAttributes),
      }));
    return members.flatMap((member, index): Protection[] => {
      const service = serviceOf(member);
      if (!service) return [];
      const unitResources = Object.fromEntries(
        service.units.map((unit) => [
          unit,
          members.slice(index).find((each) => plainTypeOf(each) === systemdTypeOf(unit))?.id,
        ]),
      );
      const disk = clusterDisksOf(cluster).find(
        ({ services, mountPoint }) =>
          services.includes(member.id) && isInDirectory(service.directory, mountPoint),
      )?.resource;
      const synced = members.find(
        ({ type, parameters: { directory } }) =>
          type === FOLDER_AGENT && directory && isInDirectory(service.directory, directory),
      );
      const store = { disk, sync: synced?.id, folderId: synced?.parameters.folder_id };
      const isFinished = Object.values(unitResources).some(Boolean);
      return [{ service, group: group.id, resource: member.id, ...store, unitResources, isFinished }];
    });
  });
