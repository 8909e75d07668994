import { identitiesOf } from "@/protocol/device-names";
import type { HostReport } from "@/protocol/host-report";
import type { Device } from "@/protocol/node-devices";

/** A device as one node sees it. */
export interface Sight {
  node: string;
  report: HostReport;
  device: Device;
}

/** Sights of one disk together: those that have a persistent name in common. */
export function sameDisks(sights: readonly Sight[]): Sight[][] {
  const byIdentity = new Map<string, Sight[]>();
  const disks = new Set<Sight[]>();
  for (const sight of sights) {
    const identities = identitiesOf(sight.device);
    const known = identities.map((id) => byIdentity.get(id)).find((disk) => disk !== undefined);
    // Several devices of one node with one name are paths to a disk without multipath: each is shown.
    const disk = known?.every(({ node }) => node !== sight.node) ? known : [];
    disk.push(sight);
    disks.add(disk);
    for (const id of identities) if (!byIdentity.has(id)) byIdentity.set(id, disk);
  }
  return [...disks];
}
