import { describe, expect, it } from "vitest";
import { diskUse, sharedDisks, stableIds } from "@/features/disk-witness/disk-use";
import { hostDisk } from "@/features/storage/disks/testing/example-disks";
import type { HostDisk } from "@/protocol/host-report";

const free = hostDisk({ size: 64 * 1024 * 1024, ids: ["scsi-SLIO_a", "wwn-0x6001405a"] });

describe("a disk may be a witness", () => {
  it.each<[string, Partial<HostDisk>, ReturnType<typeof diskUse>]>([
    ["when it is empty and has a persistent name", {}, null],
    ["over several paths", { type: "mpath" }, null],
    ["not when it is a partition", { type: "part" }, "not-a-disk"],
    ["not when it is mounted", { mountPoint: "/srv" }, "mounted"],
    ["not with a file system", { fileSystem: "ext4" }, "signature"],
    ["not of LVM", { fileSystem: "LVM2_member", parts: 2 }, "signature"],
    ["not of DRBD", { fileSystem: "drbd" }, "signature"],
    ["not as one path of several", { fileSystem: "mpath_member", parts: 1 }, "signature"],
    ["not with an empty partition table", { partitionTable: "gpt" }, "partitions"],
    ["not when LVM or DRBD uses it", { parts: 1 }, "in-use"],
    ["not when it is read-only", { readOnly: true }, "read-only"],
    ["not when it is tiny", { size: 1024 * 1024 }, "too-small"],
    ["not without a persistent name", { ids: [] }, "no-name"],
    ["not with a name that settings files cannot contain", { ids: ["usb-a b", "x;y"] }, "no-name"],
    ["not when its agent does not report its content", { ids: undefined, parts: undefined }, "unknown"],
  ])("%s", (_, differs, use) => {
    expect(diskUse({ ...free, ...differs })).toBe(use);
  });
});

it("its WWN comes before names by model and serial number", () => {
  expect(stableIds(free)).toEqual(["wwn-0x6001405a", "scsi-SLIO_a"]);
});

describe("disks that are shared", () => {
  const server = (name: string, ...disks: HostDisk[]) => ({ name, disks });
  const own = { ...free, ids: ["wwn-0x1"] };

  it("are those that all servers see under the same persistent name", () => {
    const moved = { ...free, name: "sdq", path: "/dev/sdq" };
    expect(sharedDisks([server("alpha", own, free), server("bravo", moved)])).toEqual([
      { id: "wwn-0x6001405a", size: free.size, use: null },
    ]);
    expect(sharedDisks([server("alpha", free), server("bravo", own)])).toEqual([]);
    expect(sharedDisks([server("alpha", free)])).toEqual([]);
  });

  it("are listed after free ones, with the reason and server, if they cannot be used", () => {
    const data = { ...own, fileSystem: "xfs" };
    const found = sharedDisks([server("alpha", own, free), server("bravo", data, free)]);
    expect(found.map(({ id, use }) => [id, use])).toEqual([
      ["wwn-0x6001405a", null],
      ["wwn-0x1", { why: "signature", server: "bravo" }],
    ]);
  });
});
