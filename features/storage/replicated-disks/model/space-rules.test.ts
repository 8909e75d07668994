import { expect, it } from "vitest";
import { MIB } from "@/features/storage/replicated-disks/model/growth";
import { spaceDevice, spaceKindOf } from "@/features/storage/replicated-disks/model/space-names";
import {
  isLocalStorage,
  keepsAllocation,
  reserveOf,
} from "@/features/storage/replicated-disks/model/space-rules";
import { deviceMibFor, usableBytes } from "@/features/storage/replicated-disks/model/usable-bytes";
import type { HostDisk } from "@/protocol/host-report";
import type { Device } from "@/protocol/node-devices";

const GIB = 1024 * MIB;
const device = (disk: Partial<HostDisk>, parents: Device[] = []): Device => ({
  disk: { name: "sda", path: "", size: GIB, type: "disk", fileSystem: null, mountPoint: null, ...disk },
  parents,
  children: [],
});
const volumeOn = (below: Partial<HostDisk>) =>
  device({ name: "vg-root", type: "lvm" }, [device({}), device(below)]);

it("the system keeps a tenth of its file system, from 1 to 20 GiB", () => {
  expect([4, 50, 4000].map((gib) => reserveOf(gib * GIB) / GIB)).toEqual([1, 5, 20]);
});

it("only file systems that overwrite in place can hold a file", () => {
  expect(["ext3", "ext4", "xfs", "btrfs", "zfs", "tmpfs", "nfs4", "overlay"].filter(keepsAllocation)).toEqual(
    ["ext4", "xfs"],
  );
});

it.each<Partial<HostDisk>>([
  { name: "drbd0" },
  { name: "rbd0" },
  { type: "loop" },
  { type: "mpath" },
  { name: "vg-pool-tpool", type: "lvm" },
  { links: ["/dev/disk/by-path/ip-192.0.2.1:3260-iscsi-iqn.2000-01.example:a-lun-1"] },
  { ids: ["nvme-Amazon_EC2_NVMe_Instance_Storage_1"] },
])("a volume that lies partly on %j is no local storage", (below) => {
  expect([isLocalStorage(volumeOn({})), isLocalStorage(volumeOn(below))]).toEqual([true, false]);
});

it("only the devices that the console names count as its own", () => {
  expect(spaceKindOf(spaceDevice({ kind: "volume", group: "my-vg" }, "My-Data", "0123abcd"))).toBe("volume");
  expect(spaceKindOf(spaceDevice({ kind: "file", folder: "/srv/x" }, "My-Data", "0123abcd"))).toBe("file");
  for (const other of [
    "/dev/vg/root",
    "/dev/vg/understudy-data",
    "/dev/disk-files/a",
    "/dev/vg/understudy-Data-0123abcd-20270101T000000Z",
  ])
    expect(spaceKindOf(other)).toBeNull();
});

it("a replacement gets the size of the other copy's device", () => {
  for (const mib of [64, 1001, 4 * 1024 ** 2]) expect(deviceMibFor(usableBytes(mib * MIB))).toBe(mib);
});
