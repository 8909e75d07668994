import { expect, it } from "vitest";
import { clonedDisk, disksOf, type Printed } from "@/agent/host/example-disks";
import { type Claim, deviceNamed } from "@/features/storage/disks/model/claims";
import { requireNoOtherUse } from "@/features/storage/disks/model/use-elsewhere";
import { toProblem } from "@/protocol/problem";

const unnamed: Printed = { name: "sdb", fstype: "ext4", links: ["/dev/disk/by-uuid/1f"] };
const lun: Printed = { ...unnamed, ids: ["wwn-0x1"] };
const other: Printed = { name: "sdb", ids: ["wwn-0x2"], mountpoint: "/srv" };

function verdict(alpha: Printed, bravo: Printed, claimed = "", hasData = true): string {
  const named = deviceNamed(claimed);
  const claims: Claim[] = named ? [{ user: { kind: "resource", name: "Files" }, named, mounted: null }] : [];
  const nodes = Object.entries({ alpha, bravo }).map(([node, disk]) => ({ node, disks: disksOf(disk) }));
  try {
    requireNoOtherUse({ node: "alpha", device: "/dev/sdb", hasData }, nodes, claims);
    return "free";
  } catch (thrown) {
    return toProblem(thrown).code;
  }
}

it.each<[string, string, ...Parameters<typeof verdict>]>([
  ["only its node sees", "free", lun, other],
  ["another node has mounted", "disk.used-elsewhere", lun, { ...lun, name: "sdc", mountpoint: "/srv" }],
  [
    "has no serial number and is mounted elsewhere",
    "disk.used-elsewhere",
    unnamed,
    { ...unnamed, mountpoint: "/srv" },
  ],
  ["has data and that another node sees", "disk.seen-elsewhere", lun, lun],
  ["is empty and that another node sees", "free", lun, lun, "", false],
  ["an offline resource names", "disk.claimed", lun, other, "/dev/disk/by-id/wwn-0x1"],
  ["an offline resource names by UUID", "disk.claimed", lun, other, "UUID=1f"],
  [
    "a resource names as the other node does",
    "disk.claimed",
    lun,
    { ...lun, name: "sdc" },
    "/dev/sdc",
    false,
  ],
  ["its node does not report", "disk.missing", { name: "sda" }, other],
])("a disk that %s is %s (L4)", (_, code, ...scene) => expect(verdict(...scene)).toBe(code));

it("cloned machines have their own volumes, unless these are on one LUN", () => {
  const check = (alpha: Printed, bravo: Printed) => () => {
    const nodes = Object.entries({ alpha, bravo }).map(([node, disk]) => ({ node, disks: disksOf(disk) }));
    requireNoOtherUse({ node: "alpha", device: "/dev/vg/data", hasData: true }, nodes, []);
  };
  const qemu = clonedDisk("scsi-SATA_QEMU_HARDDISK_QM00003");
  expect(check(qemu, qemu)).not.toThrow();
  expect(check(clonedDisk("wwn-0x1"), clonedDisk("wwn-0x2", { mountpoint: "/srv" }))).not.toThrow();
  expect(check(clonedDisk("wwn-0x1"), clonedDisk("wwn-0x1", { mountpoint: "/srv" }))).toThrow(/bravo uses/);
});
