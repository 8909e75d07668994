import { type ClusterDisk, clusterDisksOf } from "@/compiler/editing/cluster-disks";
import { settingsOf, withDiskSettings } from "@/compiler/editing/disk-settings";
import { exportJob } from "@/features/storage/snapshots/protocol";
import type { Definition } from "@/protocol/definition";

const exportOf = (disk: ClusterDisk | undefined) => (disk ? settingsOf(disk, exportJob) : null);
const isSameExport = (one: ClusterDisk | undefined, other: ClusterDisk) =>
  JSON.stringify(exportOf(one)) === JSON.stringify(exportOf(other));

/** Each disk of `after`, with the same disk in `before`. It may have another name there, or another path. */
function disksOf(before: Definition, after: Definition): { old?: ClusterDisk; disk: ClusterDisk }[] {
  const pathOf = ({ device, mountPoint }: ClusterDisk) => `${device} ${mountPoint}`;
  const disks = clusterDisksOf(before);
  const byPath = new Map(disks.map((disk) => [pathOf(disk), disk]));
  const byName = new Map(disks.map((disk) => [disk.resource, disk]));
  return clusterDisksOf(after).map((disk) => ({
    old: byPath.get(pathOf(disk)) ?? byName.get(disk.resource),
    disk,
  }));
}

/** Whether a change begins, alters or ends the export of a disk that stays, or exports another device. */
export const changesExport = (before: Definition, after: Definition): boolean =>
  disksOf(before, after).some(
    ({ old, disk }) => !isSameExport(old, disk) || (exportOf(disk) !== null && old?.device !== disk.device),
  );

/** An earlier or imported definition with today's exports. Two clusters with one folder would delete each other's copies. */
export const withExportsOf = (now: Definition, wanted: Definition): Definition =>
  disksOf(now, wanted)
    .filter(({ old, disk }) => !isSameExport(old, disk))
    .reduce((rest, { old, disk }) => withDiskSettings(rest, disk.resource, exportJob, exportOf(old)), wanted);
