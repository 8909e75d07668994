import type { ClusterState } from "@/protocol/console-state";
import { pathOfDisk } from "@/protocol/disk-names";

/** What of a cluster uses a disk. */
export type User = { kind: "resource" | "fence-device"; name: string } | { kind: "disk-witness" };

/** How a setting names a disk. */
export type Named =
  | { by: "path"; path: string }
  | { by: "volume-group"; group: string; volume: string | null }
  /** `UUID=…`, or a label. Reports of older agents do not have them. */
  | { by: "content"; text: string }
  | { by: "drbd"; resource: string }
  /** Its settings are not at hand. */
  | { by: "unknown" };

/** A disk that the cluster's configuration names. */
export interface Claim {
  user: User;
  named: Named;
  /** Where a resource mounts it, and the nodes on which that resource is online. */
  mounted: { directory: string; nodes: readonly string[]; fileSystem?: string } | null;
}

const diskFencing = ["fence_scsi", "fence_mpath", "fence_sbd"];
/** Whether a fence device writes on disks, which its parameter `devices` names. */
export const fencesByDisk = ({ type }: { type: string }): boolean => diskFencing.includes(type);

/** Fence device → its parameter `devices`; missing: unknown. */
export type FenceDisks = Readonly<Record<string, string>>;

type Parameters = Readonly<Record<string, string>>;

/** Types of resources that use disks, and what their parameters name. */
const namedBy: Readonly<Record<string, (parameters: Parameters) => Named | null>> = {
  "ocf:heartbeat:Filesystem": ({ device }) => deviceNamed(device),
  "ocf:heartbeat:Raid1": ({ raiddev }) => deviceNamed(raiddev),
  "ocf:heartbeat:iSCSILogicalUnit": ({ path }) => deviceNamed(path),
  "ocf:heartbeat:LVM-activate": ({ vgname, lvname }) => volumeNamed(vgname, lvname),
  "ocf:heartbeat:LVM": ({ volgrpname }) => volumeNamed(volgrpname),
  "ocf:linbit:drbd": ({ drbd_resource: resource }) => (resource ? { by: "drbd", resource } : null),
};

const volumeNamed = (group?: string, volume?: string): Named | null =>
  group ? { by: "volume-group", group, volume: volume || null } : null;

/** null: no disk but a directory, a share on the network or a file system in memory. */
export function deviceNamed(text = ""): Named | null {
  const device = text.trim();
  const byContent = /^((PART)?(UUID|LABEL)=|-[UL]|\/dev\/disk\/by-(part)?(uuid|label)\/)/;
  if (byContent.test(device)) return { by: "content", text: device };
  return device.startsWith("/dev/") ? { by: "path", path: device } : null;
}

/** Everything in the cluster's configuration that names a disk. `sbdDisks`: what the nodes' SBD is set up with. */
export function claimsOf(
  { resources, fencing, diskWitness }: Pick<ClusterState, "resources" | "fencing" | "diskWitness">,
  fenceDisks: FenceDisks,
  sbdDisks: readonly string[],
): Claim[] {
  const ofResources = Object.values(resources).flatMap(({ name, type, parameters, nodes }): Claim[] => {
    const named = namedBy[type]?.(parameters);
    const directory = type === "ocf:heartbeat:Filesystem" ? parameters.directory : undefined;
    const mounted = directory
      ? { directory: directory.replace(/(.)\/+$/, "$1"), nodes, fileSystem: parameters.fstype }
      : null;
    return named ? [{ user: { kind: "resource", name }, named, mounted }] : [];
  });
  const decided = diskWitness?.decided ? pathOfDisk(diskWitness.decided.disk) : null;
  const witness = new Set(decided ? [decided] : diskWitness ? sbdDisks : []);
  const ofDevices = Object.values(fencing.devices)
    .filter(fencesByDisk)
    .flatMap(({ name }): Claim[] => {
      const user: User = { kind: "fence-device", name };
      const disks = fenceDisks[name];
      if (disks === undefined) return [{ user, named: { by: "unknown" }, mounted: null }];
      // The disk witness has a fence device of its own, which says nothing more.
      const others = disks.split(/[,\s]+/).filter((disk) => !witness.has(disk));
      return others.flatMap((disk) => claimOf(user, disk));
    });
  return [
    ...ofResources,
    ...ofDevices,
    ...[...witness].flatMap((disk) => claimOf({ kind: "disk-witness" }, disk)),
  ];
}

function claimOf(user: User, device: string): Claim[] {
  const named = deviceNamed(device);
  return named ? [{ user, named, mounted: null }] : [];
}
