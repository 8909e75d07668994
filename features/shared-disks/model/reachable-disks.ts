import { diskContent } from "@/protocol/disk-content";
import { isUniqueName, persistentNames } from "@/protocol/disk-names";
import { SMALLEST_DISK_BYTES } from "@/protocol/disk-paths";
import type { HostDisk, HostReport } from "@/protocol/host-report";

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
  return disks.flatMap((disk) => {
    if (disk.type === "disk") whole = disk.name;
    return disk.ids?.includes(id) ? [{ disk, isLost: lost.includes(whole) }] : [];
  });
}

export const reachableDisk = (report: Report, id: string): HostDisk | undefined =>
  pathsTo(report, id).find(({ isLost }) => !isLost)?.disk;

/** Names of the disks below a volume group's active volumes. Reports list a disk before its volumes. */
export function disksBelow({ disks }: Report, volumeGroup: string, nameOf = uniqueNameOf): string[] {
  const prefix = `${volumeGroup.replaceAll("-", "--")}-`;
  return disks.flatMap((disk, index) => {
    const part = disk.parts ? disks[index + 1] : undefined;
    const isOfGroup =
      part?.type === "lvm" && part.name.startsWith(prefix) && part.name[prefix.length] !== "-";
    return isOfGroup ? nameOf(disk) : [];
  });
}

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
