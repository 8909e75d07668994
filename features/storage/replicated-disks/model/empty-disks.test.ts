import { expect, it } from "vitest";
import { disksOf, type Printed } from "@/agent/host/example-disks";
import { hostDisk } from "@/features/storage/disks/testing/example-disks";
import { disksWithData, emptyDisks } from "@/features/storage/replicated-disks/model/empty-disks";
import type { HostDisk } from "@/protocol/host-report";

const empty = hostDisk({ size: 10e9, ids: ["ata-DISK_1", "wwn-0x5000c500a1b2c3d4"] });
const isOffered = (change: Partial<HostDisk>) => emptyDisks([{ ...empty, ...change }]).length === 1;

it("an empty disk is offered under its persistent name", () => {
  expect(emptyDisks([empty])).toEqual([
    { device: "/dev/disk/by-id/wwn-0x5000c500a1b2c3d4", name: "sdb", bytes: 10e9, isOnInstanceStore: false },
  ]);
  const links = ["/dev/disk/by-path/pci-0000:00:05.0-part1", "/dev/disk/by-partuuid/1f"];
  expect(emptyDisks([{ ...empty, ids: [], links }])[0]?.device).toBe(links[1]);
  expect(isOffered({ type: "part", partitionTable: "gpt" })).toBe(true);
});

it.each<[string, Partial<HostDisk>]>([
  ["with a file system", { fileSystem: "ext4" }],
  ["that is mounted", { mountPoint: "/srv" }],
  ["with partitions", { partitionTable: "gpt", parts: 2 }],
  ["with an empty partition table", { partitionTable: "dos" }],
  ["that is read-only", { readOnly: true }],
  ["that is too small", { size: 1e6 }],
  ["with only the kernel's name", { ids: [] }],
  ["of another kind", { type: "rom" }],
])("a disk %s is not offered", (_, change) => expect(isOffered(change)).toBe(false));

it.each<[Printed, string]>([
  [{ name: "md1", type: "raid1" }, "/dev/md1"],
  [{ name: "md1", type: "raid10", ids: ["md-name-a:1", "md-uuid-1:2"] }, "/dev/disk/by-id/md-uuid-1:2"],
  [{ name: "vault", type: "crypt" }, "/dev/mapper/vault"],
  [{ name: "mpatha", type: "mpath", ids: ["dm-name-mpatha", "wwn-0x1"] }, "/dev/disk/by-id/wwn-0x1"],
])("an empty $type device is offered once, and its members are not", (top, device) => {
  const disks = disksOf(...["sdb", "sdc"].map((name) => ({ name, ids: [`ata-${name}`], children: [top] })));
  expect(emptyDisks(disks)).toMatchObject([{ device }]);
});

it("an offer says that it lies on an EC2 instance store, also as a volume", () => {
  const store = { name: "nvme1n1", ids: ["nvme-Amazon_EC2_NVMe_Instance_Storage_AWS1"] };
  for (const disk of [store, { ...store, children: [{ name: "vault", type: "crypt" }] }])
    expect(emptyDisks(disksOf(disk))).toMatchObject([{ isOnInstanceStore: true }]);
});

it("data on a LUN that another node sees is not offered, whatever lies between", () => {
  const lun = { name: "sdb", ids: ["wwn-0x1"] };
  for (const own of [
    { ...lun, fstype: "ext4" },
    { ...lun, children: [{ name: "vault", type: "crypt", fstype: "ext4" }] },
  ]) {
    expect(disksWithData(disksOf(own), [disksOf(lun)])).toEqual([]);
    expect(disksWithData(disksOf(own), [disksOf({ ...lun, ids: ["wwn-0x2"] })])).toHaveLength(1);
  }
});
