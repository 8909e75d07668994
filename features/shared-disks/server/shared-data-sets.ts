import { sharedDiskClaims } from "@/features/shared-disks/compiler/shared-disk-claims";
import type { SharedDisk } from "@/features/shared-disks/protocol";
import { type DataSet, dataCopy, type Standing } from "@/protocol/application";
import type { Definition } from "@/protocol/definition";
import { phrase } from "@/protocol/phrase";
import type { Evidence } from "@/server/clusters/evidence";

/** The array has the only copy, so no node can be behind. A node counts as current unless it is silent or cut off. */
export const sharedDataSets = (
  definition: Definition,
  { nodes, chosen }: Evidence,
  disks: readonly SharedDisk[],
): DataSet[] =>
  sharedDiskClaims(definition).map(({ data: resource = "" }) => {
    const reach = disks.find(({ name }) => name === resource)?.nodes ?? [];
    const owners = chosen?.pacemaker.resources.find(({ name, active }) => name === resource && active)?.nodes;
    const places = nodes.map(({ live, definition: { name } }) => ({
      name,
      live,
      isCutOff: reach.some(({ node, reaches }) => node === name && reaches === false),
    }));
    const able = places.filter(({ live, isCutOff }) => live && !isCutOff);
    const first = able.find(({ name }) => owners?.includes(name)) ?? able[0];
    const standingOf = (place: (typeof places)[number]): Standing => {
      if (!able.includes(place)) return place.isCutOff ? "absent" : "unknown";
      return place === first ? "newest" : "current";
    };
    return {
      kind: "shared-disk",
      resource,
      places: "nodes",
      copies: places.map((place) =>
        dataCopy({
          place: place.name,
          standing: standingOf(place),
          isPresent: place.live,
          servedLast: owners ? owners.includes(place.name) : null,
          evidence: phrase(place.isCutOff ? "evidence.array-unreachable" : "evidence.on-array"),
        }),
      ),
      needsChoice: false,
      canErase: false,
      isShared: true,
    };
  });
