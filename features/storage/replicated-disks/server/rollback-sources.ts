import { clusterDisksOf } from "@/compiler/editing/cluster-disks";
import { groupsOnDisk } from "@/features/storage/replicated-disks/model/drbd-resources";
import type { DataCopy } from "@/protocol/application";
import type { Definition } from "@/protocol/definition";
import type { Evidence } from "@/server/clusters/evidence";

/** The resources that mount a replicated disk. */
export function mountsOf(definition: Definition, resource: string): string[] {
  const groups = groupsOnDisk(definition, resource).map(({ name }) => name);
  return clusterDisksOf(definition)
    .filter(({ group, device }) => groups.includes(group) && device.startsWith("/dev/drbd"))
    .map((disk) => disk.resource);
}

/**
 * Nodes that have, or may have, the snapshot from which a disk is half restored. DRBD replicates the record of the rollback, but
 * not the snapshot. `previous` remembers a node that has become silent.
 */
export function rollbackSources(
  definition: Definition,
  { nodes, chosen }: Evidence,
  resource: string,
  previous: readonly DataCopy[],
): string[] {
  return mountsOf(definition, resource).flatMap((mount) => {
    // A disconnected copy may still have the record of a rollback that has ended.
    if (chosen?.pacemaker.resources.some(({ name, active }) => name === mount && active)) return [];
    const reports = nodes.map(({ host, definition: { name: node } }) => {
      const report = host?.snapshots?.find((each) => each.resource === mount);
      return { node, isSilent: !report, store: report?.store, source: report?.store?.rollback?.snapshot };
    });
    const holderOf = (snapshot: string) =>
      reports.find(({ store }) =>
        store?.snapshots.some(({ name, state }) => name === snapshot && state === "usable"),
      );
    const isMissing = reports.some(({ source }) => source && !holderOf(source));
    const wasSource = (node: string) => previous.some((copy) => copy.place === node && copy.isRollbackSource);
    return reports
      .filter(({ node, isSilent, source }) =>
        isSilent ? isMissing || wasSource(node) : source && holderOf(source)?.node === node,
      )
      .map(({ node }) => node);
  });
}
