import type { Claim, FindClaims } from "@/compiler/applications/claim";
import { groupsOf, type ResourceObject } from "@/compiler/editing/cluster-objects";
import { isUniqueName, pathOfDisk } from "@/protocol/disk-names";

/** The volume group or the LUN that a resource uses; null: it is no shared disk. */
function storeOf({ type, parameters }: ResourceObject): string | null {
  const volumeGroup = parameters.vgname ?? parameters.volgrpname;
  if (/^ocf:heartbeat:LVM(-activate)?$/.test(type) && volumeGroup) return `volume group ${volumeGroup}`;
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
      return [
        { kind: "shared-disk", id, groups: [group], data: resource.name, needsFencing: true, essentials: {} },
      ];
    }),
  );
