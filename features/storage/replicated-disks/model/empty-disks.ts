import { spaceKindOf } from "@/features/storage/replicated-disks/model/space-names";
import { isSeenAmong } from "@/protocol/device-names";
import { diskContent } from "@/protocol/disk-content";
import { persistentPathOf } from "@/protocol/disk-names";
import { SMALLEST_DISK_BYTES } from "@/protocol/disk-paths";
import type { HostDisk } from "@/protocol/host-report";
import { type Device, devicesOf, isInstanceStore, isStorage, withParents } from "@/protocol/node-devices";

export interface DiskOffer {
  /** Its persistent path. The agent finds that of a RAID which the report does not name. */
  device: string;
  name: string;
  bytes: number;
  isOnInstanceStore: boolean;
}

/** Devices of a node with nothing on them, according to its report. */
export const emptyDisks = (disks: readonly HostDisk[]): DiskOffer[] =>
  offersAmong(
    devicesOf(disks)
      .filter(isStorage)
      .filter(({ disk }) => diskContent(disk) === null),
  );

/** Unmounted ext4 file systems that no other node sees. `elsewhere`: the other nodes' disks. */
export const disksWithData = (
  disks: readonly HostDisk[],
  elsewhere: readonly (readonly HostDisk[])[],
): DiskOffer[] =>
  offersAmong(
    devicesOf(disks)
      .filter(({ disk }) => disk.fileSystem === "ext4" && !disk.mountPoint && disk.parts === 0)
      .filter((device) => !elsewhere.some((others) => isSeenAmong(device, others))),
  );

const isRaid = ({ type }: HostDisk) => /^(raid\d+|linear|md)$/.test(type);

const fileDeviceOf = ({ links }: HostDisk) => links?.find((link) => spaceKindOf(link) === "file");

const offersAmong = (devices: readonly Device[]): DiskOffer[] =>
  devices
    .filter(
      ({ disk }) =>
        isRaid(disk) || fileDeviceOf(disk) || ["disk", "part", "lvm", "crypt", "mpath"].includes(disk.type),
    )
    .filter(({ disk }) => disk.size >= SMALLEST_DISK_BYTES && !disk.readOnly && !disk.name.startsWith("drbd"))
    .flatMap((offered) => {
      const { disk } = offered;
      const device = fileDeviceOf(disk) ?? persistentPathOf(disk) ?? (isRaid(disk) ? disk.path : null);
      const isOnInstanceStore = withParents(offered).some(isInstanceStore);
      return device
        ? [{ device, name: fileDeviceOf(disk) ?? disk.name, bytes: disk.size, isOnInstanceStore }]
        : [];
    });
