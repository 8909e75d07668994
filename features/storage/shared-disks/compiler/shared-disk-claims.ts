import type { Claim, FindClaims } from "@/compiler/applications/claim";
import { groupsOf, type ResourceObject } from "@/compiler/editing/cluster-objects";
import { isMultipathName } from "@/features/storage/shared-disks/model/reachable-disks";
import { isUniqueName, pathOfDisk } from "@/protocol/disk-names";

export const volumeGroupOf = ({
  type,
  parameters,
}: Pick<ResourceObject, "type" | "parameters">): string | undefined =>
  /^ocf:heartbeat:LVM(-activate)?$/.test(type) ? (parameters.vgname ?? parameters.volgrpname) : undefined;

/** The volume group or the LUN that a resource uses; null: it is no shared disk. */
function storeOf({ type, parameters }: ResourceObject): string | null {
  const volumeGroup = volumeGroupOf({ type, parameters });
  if (volumeGroup) return `volume group ${volumeGroup}`;
  const { device = "" } = parameters;
  const id = device.split("/").at(-1) ?? "";
  const isLun = isMultipathName(device) || (device === pathOfDisk(id) && isUniqueName(id));
  return type === "ocf:heartbeat:Filesystem" && isLun ? `disk ${id}` : null;
}

function mountsOf(store: ResourceObject, resources: readonly ResourceObject[]): string[] {
  const volumeGroup = volumeGroupOf(store);
  if (!volumeGroup) return [store.name];
  // The device mapper doubles the hyphens of a name.
  const folders = [`/dev/${volumeGroup}/`, `/dev/mapper/${volumeGroup.replaceAll("-", "--")}-`];
  return resources
    .filter(({ parameters: { device } }) => folders.some((folder) => device?.startsWith(folder)))
    .map(({ name }) => name);
}

export const sharedDiskClaims: FindClaims = (definition) =>
  groupsOf(definition).flatMap(({ name: group, resources }) =>
    resources.flatMap((resource): Claim[] => {
      const id = storeOf(resource);
      if (!id) return [];
      return [
        {
          kind: "shared-disk",
          id,
          groups: [group],
          data: resource.name,
          mounts: mountsOf(resource, resources),
          needsFencing: true,
          essentials: {},
        },
      ];
    }),
  );
