import { groupsOf } from "@/compiler/editing/cluster-objects";
import { sharedDiskClaims } from "@/features/storage/shared-disks/compiler/shared-disk-claims";
import { idleVolumes, reachableDisk } from "@/features/storage/shared-disks/model/reachable-disks";
import type { SharedDisk } from "@/features/storage/shared-disks/protocol";
import { type DataSet, dataCopy } from "@/protocol/application";
import type { Definition } from "@/protocol/definition";
import { phrase } from "@/protocol/phrase";
import type { Evidence, NodeEvidence } from "@/server/clusters/evidence";

const evidenceOf = {
  current: "evidence.on-disk",
  absent: "evidence.disk-not-seen",
  unknown: "evidence.disk-unknown",
} as const;

/** There is only one copy, so no node can be behind. A node counts as current only if it sees the disk (L3). */
export const sharedDataSets = (
  definition: Definition,
  { nodes, chosen }: Evidence,
  disks: readonly SharedDisk[],
): DataSet[] =>
  sharedDiskClaims(definition).map(({ data: resource = "" }) => {
    const disk = disks.find(({ name }) => name === resource);
    const owners = chosen?.pacemaker.resources.find(({ name, active }) => name === resource && active)?.nodes;
    // A volume group that was not seen active lies on some of the idle volumes.
    const ids = disk?.lastIds ?? idleVolumes(nodes.flatMap(({ host }) => host ?? []));
    const standingOf = ({ live, host, definition: { name } }: NodeEvidence): keyof typeof evidenceOf => {
      if (!live) return "unknown";
      const reaches = disk?.nodes.find(({ node }) => node === name)?.reaches ?? null;
      if (reaches !== null) return reaches ? "current" : "absent";
      if (!disk || owners?.includes(name) || mayBeProvided(definition, disk)) return "current";
      if (!host || (owners && !disk.lastIds)) return "unknown";
      const seen = ids.filter((id) => reachableDisk(host, id));
      if (seen.length === 0) return "absent";
      return seen.length === ids.length ? "current" : "unknown";
    };
    const places = nodes.map((node) => ({
      name: node.definition.name,
      live: node.live,
      standing: standingOf(node),
    }));
    const able = places.filter(({ standing }) => standing === "current");
    const first = able.find(({ name }) => owners?.includes(name)) ?? able[0];
    // Otherwise it may be one server's own disk.
    const isShared = able.length > 1 || able.length === places.filter(({ live }) => live).length;
    const reaching = disk?.nodes.filter(({ reaches }) => reaches).length ?? 0;
    // A standby that only counts as current because its disk may appear later.
    const isAssumed =
      able.length > 1 && reaching < 2 && (owners !== undefined || !disk || mayBeProvided(definition, disk));
    return {
      ...(isAssumed && { isProtected: null }),
      kind: "shared-disk",
      resource,
      places: "nodes",
      copies: places.map((place) =>
        dataCopy({
          place: place.name,
          standing: place === first ? "newest" : place.standing,
          isPresent: place.live,
          servedLast: owners ? owners.includes(place.name) : null,
          evidence: phrase(
            isShared && place.standing !== "absent" ? "evidence.on-array" : evidenceOf[place.standing],
          ),
        }),
      ),
      needsChoice: false,
      canErase: false,
      ...(isShared && { isShared }),
    };
  });

/** A resource that starts earlier, such as DRBD or a RAID, may make the disk appear on its owner alone. */
function mayBeProvided(definition: Definition, { name, group }: SharedDisk): boolean {
  const isFirst = groupsOf(definition).some(({ resources }) => resources[0]?.name === name);
  const followers = (definition.configuration.constraints ?? []).flatMap((each) =>
    each.element === "rsc_order" && each.firstAction !== "stop"
      ? [
          each.thenResource,
          ...(each.sets ?? []).flatMap((set) => ("resources" in set ? set.resources : [])).slice(1),
        ]
      : [],
  );
  return !isFirst || followers.includes(name) || followers.includes(group);
}
