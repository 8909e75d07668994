import { groupsOf, type ResourceObject } from "@/compiler/editing/cluster-objects";
import {
  disksBelow,
  pathsTo,
  reachableDisk,
  volumeNameOf,
} from "@/features/shared-disks/model/reachable-disks";
import type { SharedDisk } from "@/features/shared-disks/protocol";
import { sharedDataSets } from "@/features/shared-disks/server/shared-data-sets";
import { isUniqueName, pathOfDisk } from "@/protocol/disk-names";
import { phrase } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";
import type { FindTrouble } from "@/server/attention/situation";
import type { Evidence } from "@/server/clusters/evidence";
import type { StatePart } from "@/server/clusters/state-parts";

/** Which nodes reach the cluster's shared disks. Pacemaker finds out only during a failover. */
export const sharedDisksPart: StatePart<SharedDisk[]> = (definition, evidence, moment) => {
  const state = groupsOf(definition)
    // Such a group logs in to its array only on its owner.
    .filter(({ resources }) => !resources.some(({ type }) => type === "ocf:heartbeat:iscsi"))
    .flatMap(({ name: group, resources }) =>
      resources.flatMap((resource): SharedDisk[] => {
        const ids = lunsOf(resource, evidence);
        if (!ids) return [];
        const nodes = evidence.nodes.map(({ host, definition: { name: node } }) => ({
          node,
          reaches: host && ids.length > 0 ? ids.every((id) => reachableDisk(host, id)) : null,
          lostPaths: host ? ids.flatMap((id) => pathsTo(host, id)).filter(({ isLost }) => isLost).length : 0,
        }));
        const active = lunsOf(resource, evidence, volumeNameOf) ?? [];
        const before = moment?.previous?.sharedDisks.find(({ name }) => name === resource.name);
        const lastIds = active.length > 0 ? active : before?.lastIds;
        return [{ name: resource.name, group, ids, ...(lastIds && { lastIds }), nodes }];
      }),
    );
  const dataGaps = state.flatMap((disk) =>
    cutOff(disk).map((node) => ({ group: disk.group, node, reason: unreachable(disk, [node]) })),
  );
  return {
    state,
    dataGaps,
    dataSets: sharedDataSets(definition, evidence, state),
    degraded: dataGaps[0]?.reason ?? null,
    nextFailureCosts: state.some(
      (disk) => cutOff(disk).length > 0 && disk.nodes.filter(({ reaches }) => reaches).length < 2,
    ),
  };
};

/** Names in /dev/disk/by-id. null: the resource is no shared disk. */
function lunsOf(
  { type, parameters }: ResourceObject,
  { nodes }: Evidence,
  nameOf?: typeof volumeNameOf,
): string[] | null {
  const volumeGroup = parameters.vgname ?? parameters.volgrpname;
  if (/^ocf:heartbeat:LVM(-activate)?$/.test(type) && volumeGroup)
    return [...new Set(nodes.flatMap(({ host }) => (host ? disksBelow(host, volumeGroup, nameOf) : [])))];
  const id = parameters.device?.split("/").at(-1) ?? "";
  return type === "ocf:heartbeat:Filesystem" && parameters.device === pathOfDisk(id) && isUniqueName(id)
    ? [id]
    : null;
}

const cutOff = ({ nodes }: SharedDisk): string[] =>
  nodes.filter(({ reaches }) => reaches === false).map(({ node }) => node);
const unreachable = ({ name: disk }: SharedDisk, nodes: string[]): Phrase =>
  phrase("attention.disk-unreachable", { disk, nodes: nodes.join(", ") });

export const diskUnreachable: FindTrouble = ({ cluster }) =>
  cluster.sharedDisks.flatMap((disk) => {
    const cut = cutOff(disk);
    const weakened = disk.nodes.filter(({ lostPaths }) => lostPaths > 0).map(({ node }) => node);
    if (cut.length + weakened.length === 0) return [];
    return [
      {
        kind: "disk-unreachable",
        level: "at-risk",
        about: { kind: "resource", name: disk.name },
        phrase:
          cut.length > 0
            ? unreachable(disk, cut)
            : phrase("attention.disk-path-lost", { disk: disk.name, nodes: weakened.join(", ") }),
        causes: [phrase("attention.check-array")],
        since: null,
        remedies: [],
      },
    ];
  });
