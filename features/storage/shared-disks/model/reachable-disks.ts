import { diskContent } from "@/protocol/disk-content";
import { isUniqueName, persistentNames } from "@/protocol/disk-names";
import { SMALLEST_DISK_BYTES } from "@/protocol/disk-paths";
import type { HostDisk, HostReport } from "@/protocol/host-report";
import { type Device, devicesOf, withChildren } from "@/protocol/node-devices";

type Report = Pick<HostReport, "disks" | "iscsi">;

const uniqueNameOf = (disk: HostDisk): string[] => persistentNames(disk).filter(isUniqueName).slice(0, 1);

/** A physical volume without WWN or serial number is known by the UUID that LVM wrote on it. */
export const volumeNameOf = (disk: HostDisk): string[] =>
  [...uniqueNameOf(disk), ...(disk.ids ?? []).filter((id) => id.startsWith("lvm-pv-uuid-"))].slice(0, 1);

/** The paths to the disk with this name in /dev/disk/by-id. The kernel keeps listing those of a failed iSCSI session. */
export function pathsTo({ disks, iscsi }: Report, id: string): { disk: HostDisk; isLost: boolean }[] {
  const lost = (iscsi?.sessions ?? []).flatMap((session) => (session.loggedIn ? [] : session.disks));
  // Reports list partitions and multipath devices after each disk that they are made of.
  let whole = "";
  // A multipath device stays when the kernel has removed all its paths.
  const pathless = devicesOf(disks)
    .filter(({ disk, parents }) => disk.type === "mpath" && parents.length === 0)
    .flatMap(withChildren);
  return disks.flatMap((disk) => {
    if (disk.type === "disk") whole = disk.name;
    return disk.ids?.includes(id)
      ? [{ disk, isLost: lost.includes(whole) || pathless.some((each) => each.disk === disk) }]
      : [];
  });
}

export const reachableDisk = (report: Report, id: string): HostDisk | undefined =>
  pathsTo(report, id).find(({ isLost }) => !isLost)?.disk;

/** Names of the LUNs below a device, through LVM, LUKS and RAID. Those below DRBD are not shared. */
export function lunsBelow({ disk, parents }: Device): string[] {
  if (disk.name.startsWith("drbd")) return [];
  const own = uniqueNameOf(disk);
  return own.length > 0 ? own : [...new Set(parents.flatMap(lunsBelow))];
}

/** The LUNs of RAIDs that may survive the loss of one. */
export const redundantLuns = ({ disks }: Report): string[] =>
  devicesOf(disks)
    .filter(({ disk }) => /^raid[1-9]/.test(disk.type))
    .flatMap(lunsBelow);

/** Names of the disks below a volume group's active volumes. `nameOf` names a physical volume that is on no LUN. */
export function disksBelow({ disks }: Report, volumeGroup: string, nameOf = uniqueNameOf): string[] {
  const prefix = `${volumeGroup.replaceAll("-", "--")}-`;
  const isOfGroup = ({ disk: { type, name } }: Device) =>
    type === "lvm" && name.startsWith(prefix) && name[prefix.length] !== "-";
  return devicesOf(disks)
    .filter((device) => !isOfGroup(device) && device.children.some(isOfGroup))
    .flatMap((device) => {
      const luns = lunsBelow(device);
      return luns.length > 0 ? luns : nameOf(device.disk);
    });
}

/** The names that multipathd gives without an alias: mpatha, or the WWID. */
export const isMultipathName = (device: string): boolean =>
  /^\/dev\/(mapper\/|disk\/by-id\/dm-name-)(mpath[a-z]+|[23][0-9a-f]{16,32})((-part|p)?\d+)?$/.test(device);

/** Names of the physical volumes that no node uses. Reports do not tell their volume groups. */
export function idleVolumes(reports: readonly Report[]): string[] {
  const volumes = reports.flatMap(({ disks }) =>
    disks.filter(({ fileSystem }) => fileSystem === "LVM2_member"),
  );
  const used = volumes.filter(({ parts }) => parts).flatMap(volumeNameOf);
  return volumes.flatMap(volumeNameOf).filter((id) => !used.includes(id));
}

/** Disks that are empty and writable on every node. */
export function emptySharedDisks(
  reports: readonly (Report | null | undefined)[],
): { id: string; bytes: number }[] {
  const isFree = (disk?: HostDisk) =>
    disk && !disk.readOnly && disk.size >= SMALLEST_DISK_BYTES && diskContent(disk) === null;
  // A single node has nobody to compare names with.
  const nameOf = reports.length > 1 ? uniqueNameOf : (disk: HostDisk) => persistentNames(disk).slice(0, 1);
  const sizes = new Map(
    (reports[0]?.disks ?? []).flatMap((disk) => nameOf(disk).map((id) => [id, disk.size] as const)),
  );
  return [...sizes]
    .filter(([id]) => reports.every((report) => report && isFree(reachableDisk(report, id))))
    .map(([id, bytes]) => ({ id, bytes }));
}
