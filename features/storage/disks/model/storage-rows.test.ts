import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { parseDisks } from "@/agent/host/disks";
import { disksOf } from "@/agent/host/example-disks";
import type { StorageRow } from "@/features/storage/disks/model/storage-row";
import { hostDisk, rowsOf, SNAPSHOT, systemDisk } from "@/features/storage/disks/testing/example-disks";

const GIB = 1024 ** 3;
const nodesOf = ({ seenBy }: StorageRow) => seenBy.map(({ node }) => node).join("+");
const wordsOf = ({ uses }: StorageRow) =>
  uses.map((use) => {
    if (use.kind === "unknown")
      return ["unknown", ...use.possibly.map((user) => ("name" in user ? user.name : user.kind))].join("?");
    return "name" in use ? use.name : use.kind;
  });
/** "alpha sdb" → who uses it. */
const usesIn = (rows: readonly StorageRow[]) =>
  Object.fromEntries(
    rows.map((row) => [`${nodesOf(row)} ${row.seenBy[0]?.name ?? row.names[0]}`.trim(), wordsOf(row).join()]),
  );
const lun = (name: string, more: object = {}) => ({
  name,
  ids: ["scsi-36001405a", "wwn-0x6001405a"],
  ...more,
});

describe("disks of one node", () => {
  it("are read out of what lsblk printed on a lab host", () => {
    const path = new URL("../../../../agent/host/recorded/lsblk.json", import.meta.url);
    const rows = rowsOf({ alpha: parseDisks(readFileSync(path, "utf8")) });
    expect(usesIn(rows)).toEqual({ "alpha loop0": "free", "alpha loop1": "free", "alpha vda": "outside" });
    // It is mounted, so it has a file system; lsblk did not tell which.
    expect(rows[2]).toMatchObject({ size: 256 * GIB, type: "disk", content: null, readOnlyOn: [] });
  });

  it("say where they are mounted, what is free there, and what they are a part of", () => {
    const rows = rowsOf({ alpha: disksOf(systemDisk, { name: "sdb", ro: true }) });
    expect(usesIn(rows)).toEqual({
      "alpha sda": "system",
      "alpha sda1": "system",
      "alpha sda2": "system",
      "alpha sdb": "free",
    });
    expect(rows[0]).toMatchObject({ content: "gpt", names: ["wwn-0x5002538e00000001", expect.any(String)] });
    const mounts = [{ node: "alpha", mountPoint: "/", free: 5 * GIB }];
    expect(rows[2]).toMatchObject({ type: "part", on: ["sda"], content: "ext4", mounts });
    expect(rows[3]).toMatchObject({ readOnlyOn: ["alpha"], content: "", mounts: [] });
  });

  it("are not called free where something is on them, or the agent does not look", () => {
    const { ids, partitionTable, readOnly, parts, ...old } = hostDisk({ name: "sdd" });
    const disks = disksOf({ name: "sdb", fstype: "ext4" }, { name: "sdc", mountpoint: "/srv" });
    expect(usesIn(rowsOf({ alpha: [...disks, old] }))).toEqual({
      "alpha sdb": "unknown",
      "alpha sdc": "outside",
      "alpha sdd": "unknown",
    });
  });

  it("without a size are left out, unless their name says that there is a disk: a broken one", () => {
    const disks = disksOf({ name: "zram0", size: 0 }, { name: "sr0", type: "rom" }, lun("sdb", { size: 0 }));
    expect(usesIn(rowsOf({ alpha: disks }))).toEqual({ "alpha sdb": "unknown" });
  });
});

describe("a disk that several nodes see", () => {
  it("is one disk, whatever each calls it; system disks and those of cloned machines are not", () => {
    const cloned = { name: "sdd", ids: ["scsi-0QEMU_QEMU_HARDDISK_drive-scsi1"] };
    const rows = rowsOf({
      alpha: disksOf(systemDisk, lun("sdb"), cloned),
      bravo: disksOf(systemDisk, lun("sdc"), cloned),
    });
    expect(rows.map((row) => `${nodesOf(row)} ${row.seenBy.map(({ name }) => name)}`)).toEqual([
      ...["alpha sda", "alpha sda1", "alpha sda2", "alpha+bravo sdb,sdc", "alpha sdd"],
      ...["bravo sda", "bravo sda1", "bravo sda2", "bravo sdd"],
    ]);
    expect(rows[3]?.names).toEqual(["wwn-0x6001405a", "scsi-36001405a"]);
  });

  it("over several paths is the multipath device alone, with the volumes on it", () => {
    const active = [{ name: "files--vg-data", type: "lvm", fstype: "xfs", mountpoint: "/srv/files" }];
    const disk = (children?: typeof active) => {
      const mpath = lun("mpatha", { type: "mpath", fstype: "LVM2_member", children });
      return ["sdb", "sdc"].map((name) => ({ name, fstype: "mpath_member", children: [mpath] }));
    };
    const rows = rowsOf(
      { alpha: disksOf(...disk(active)), bravo: disksOf(...disk()) },
      {
        "Files-VG": {
          type: "ocf:heartbeat:LVM-activate",
          nodes: ["alpha"],
          parameters: { vgname: "files-vg" },
        },
        Files: { parameters: { device: "/dev/files-vg/data", directory: "/srv/files" } },
      },
    );
    expect(usesIn(rows)).toEqual({
      "alpha+bravo mpatha": "Files-VG,Files",
      "alpha files--vg-data": "Files-VG,Files",
    });
    expect(rows.map(({ type, on }) => [type, on])).toEqual([
      ["mpath", []],
      ["lvm", ["mpatha"]],
    ]);
  });
});

describe("a resource with a disk", () => {
  const shared = (mountpoint?: string) => disksOf(lun("sdb", { fstype: "ext4", mountpoint }));
  const files = (device: string, nodes: string[] = []) => ({
    Files: { nodes, parameters: { device, directory: "/srv/files/" } },
  });

  it.each(["/dev/sdb", "/dev/disk/by-id/wwn-0x6001405a"])("names it as %s", (device) => {
    expect(usesIn(rowsOf({ alpha: shared() }, files(device)))).toEqual({ "alpha sdb": "Files" });
  });

  it.each(["UUID=0f6e", "-U 0f6e", "LABEL=files", "/dev/disk/by-uuid/0f6e", "/dev/disk/by-path/pci-0"])(
    "names it as %s: found where it is mounted, otherwise only possible",
    (device) => {
      const other = { name: "sdc", fstype: "ext4" };
      const nodes = { alpha: shared("/srv/files"), bravo: [...shared(), ...disksOf(other)] };
      expect(usesIn(rowsOf(nodes, files(device, ["alpha"])))).toEqual({
        "alpha+bravo sdb": "Files",
        "bravo sdc": "unknown",
      });
      const stopped = rowsOf({ alpha: shared() }, files(device));
      expect(usesIn(stopped)).toEqual({ "alpha sdb": "unknown?Files", [device]: "Files" });
      expect(stopped.at(-1)).toMatchObject({ seenBy: [], missing: false, size: null, content: null });
    },
  );

  it("is listed with a disk that no node sees; the disk is missing only if every node would report it", () => {
    const gone = files("/dev/disk/by-id/wwn-0x9");
    const missing = (bravo: ReturnType<typeof disksOf> | null, silent: string[] = []) =>
      rowsOf({ alpha: disksOf(systemDisk), bravo }, gone, {}, {}, silent).at(-1);
    expect(missing(disksOf(systemDisk))).toMatchObject({ missing: true, uses: [{ name: "Files" }] });
    expect(missing(null)).toMatchObject({ missing: false });
    expect(missing(disksOf(systemDisk), ["bravo"])).toMatchObject({ missing: false });
  });

  it("on the network or in memory has no disk", () => {
    for (const device of ["nas:/files", "//nas/files", "tmpfs", "/srv/other"])
      expect(rowsOf({ alpha: [] }, files(device))).toEqual([]);
  });

  it("of DRBD may have any disk that DRBD wrote on: reports do not have its names", () => {
    const disks = disksOf({ name: "sdb", fstype: "drbd" }, { name: "drbd0" }, { name: "sdc" });
    const r0 = { type: "ocf:linbit:drbd", parameters: { drbd_resource: "r0" } };
    const rows = rowsOf({ alpha: disks }, { "Data-Disk": r0 });
    expect(usesIn(rows)).toEqual({
      "alpha sdb": "unknown?Data-Disk",
      "alpha drbd0": "unknown?Data-Disk",
      "alpha sdc": "free",
    });
    expect(rows[1]?.type).toBe("drbd");
  });
});

describe("fencing by disk", () => {
  const disk = { alpha: disksOf(lun("sdb")) };
  const devices = { scsi: { name: "scsi", type: "fence_scsi" } } as never;
  const fencing = { enabled: true, history: [], devices };

  it("has the disk of the disk witness, and that of fence devices", () => {
    const decided = { disk: "wwn-0x6001405a", watchdogSeconds: 5 };
    const diskWitness = { decided, state: "up" as const, without: [] };
    expect(usesIn(rowsOf(disk, {}, { diskWitness }))).toEqual({ "alpha sdb": "disk-witness" });
    const fenced = rowsOf(disk, {}, { fencing }, { scsi: "/dev/disk/by-id/wwn-0x6001405a" });
    expect(usesIn(fenced)).toEqual({ "alpha sdb": "scsi" });
  });

  it("leaves no disk free as long as the settings of a device are unknown", () => {
    expect(usesIn(rowsOf(disk, {}, { fencing }))).toEqual({ "alpha sdb": "unknown?scsi" });
    expect(usesIn(rowsOf(disk, {}, { fencing }, { scsi: "" }))).toEqual({ "alpha sdb": "free" });
  });
});

it("a replicated disk shows its file system and the volume below it, but not its snapshots", () => {
  const alpha = disksOf(
    { name: "vg-data", type: "lvm", fstype: "ext4", children: [{ name: "drbd0", mountpoint: "/srv" }] },
    { name: `vg-${SNAPSHOT}`, type: "lvm", fstype: "drbd" },
  );
  const parameters = { device: "/dev/drbd0", directory: "/srv", fstype: "ext4" };
  const rows = rowsOf({ alpha }, { Files: { parameters, nodes: ["alpha"] } });
  expect(rows.map(({ seenBy, content }) => `${seenBy[0]?.name} ${content}`)).toEqual([
    "vg-data drbd",
    "drbd0 ext4",
  ]);
});
