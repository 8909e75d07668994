import type { Claim, FindClaims } from "@/compiler/applications/claim";
import { groupsOf, type ResourceObject } from "@/compiler/editing/cluster-objects";
import { isUniqueName, pathOfDisk } from "@/protocol/disk-names";

const volumeGroupOf = ({ type, parameters }: ResourceObject): string | undefined =>
  /^ocf:heartbeat:LVM(-activate)?$/.test(type) ? (parameters.vgname ?? parameters.volgrpname) : undefined;

/** The device mapper doubles the hyphens in a name. */
const mounts = ({ type, parameters: { device = "" } }: ResourceObject, volumeGroup: string): boolean =>
  type === "ocf:heartbeat:Filesystem" &&
  (device.startsWith(`/dev/${volumeGroup}/`) ||
    device.startsWith(`/dev/mapper/${volumeGroup.replaceAll("-", "--")}-`));

/** The volume group or the LUN that a resource uses; null: it is no shared disk. */
function storeOf(resource: ResourceObject): string | null {
  const { type, parameters } = resource;
  const volumeGroup = volumeGroupOf(resource);
  if (volumeGroup) return `volume group ${volumeGroup}`;
  const id = parameters.device?.split("/").at(-1) ?? "";
  return type === "ocf:heartbeat:Filesystem" && parameters.device === pathOfDisk(id) && isUniqueName(id)
    ? `disk ${id}`
    : null;
}

export const sharedDiskClaims: FindClaims = (definition) =>
  groupsOf(definition).flatMap(({ name: group, resources }) =>
    resources.flatMap((resource): Claim[] => {
      const id = storeOf(resource);
      if (!id) return [];
      const volumeGroup = volumeGroupOf(resource);
      // Without it, the services would write to the node's own disk.
      const mount = resources.find((each) => volumeGroup && mounts(each, volumeGroup))?.name;
      return [
        {
          kind: "shared-disk",
          id,
          groups: [group],
          data: resource.name,
          needsFencing: true,
          essentials: { mount },
        },
      ];
    }),
  );
