import { expect, it } from "vitest";
import { hostDisk } from "@/features/storage/disks/testing/example-disks";
import {
  disksBelow,
  emptySharedDisks,
  reachableDisk,
} from "@/features/storage/shared-disks/model/reachable-disks";
import type { HostDisk } from "@/protocol/host-report";

const disk = (name: string, more: Partial<HostDisk> = {}) => hostDisk({ name, ...more });

it("a disk is offered only if every node sees it empty, whatever the kernel calls it", () => {
  const own = { disks: [disk("sda")] };
  expect(emptySharedDisks([own, { disks: [disk("sdc")] }])).toEqual([{ id: "wwn-0x1", bytes: 1e9 }]);
  for (const other of [{ ids: ["wwn-0x2"] }, { fileSystem: "ext4" }, { readOnly: true }])
    expect(emptySharedDisks([own, { disks: [disk("sda", other)] }])).toEqual([]);
  expect(emptySharedDisks([own, null])).toEqual([]);
});

it("the disks and partitions of a failed session are not reachable", () => {
  const iscsi = {
    initiator: "iqn.a",
    sessions: [{ target: "iqn.b", portal: "", loggedIn: false, disks: ["sda"] }],
  };
  const path = (name: string) => disk(name, { ids: [], parts: 1 });
  const map = disk("mpatha", { type: "mpath" });
  const found = (...disks: HostDisk[]) => reachableDisk({ disks, iscsi }, "wwn-0x1")?.name;
  expect(found(disk("sda"))).toBeUndefined();
  expect(found(path("sda"), disk("sda1", { type: "part" }))).toBeUndefined();
  expect(found(path("sda"), map)).toBeUndefined();
  expect(found(map)).toBeUndefined();
  expect(found(path("sda"), map, path("sdb"), map)).toBe("mpatha");
});

it("a volume group is not mistaken for one whose name begins the same", () => {
  const disks = [disk("sda", { parts: 1 }), disk("Shop--2-data", { type: "lvm", ids: [] })];
  expect(["Shop-2", "Shop"].map((group) => disksBelow({ disks }, group))).toEqual([["wwn-0x1"], []]);
});
