import { expect, it } from "vitest";
import { type DiskContent, diskContent } from "@/protocol/disk-content";
import type { HostDisk } from "@/protocol/host-report";

const empty: HostDisk = {
  name: "sdb",
  path: "/dev/sdb",
  size: 10e9,
  type: "disk",
  fileSystem: null,
  mountPoint: null,
  ids: [],
  partitionTable: null,
  readOnly: false,
  parts: 0,
};

it.each<[string, Partial<HostDisk>, DiskContent | null]>([
  ["a disk without anything is empty", {}, null],
  ["a partition without anything is empty", { type: "part", partitionTable: "gpt" }, null],
  ["a mounted disk is not empty", { mountPoint: "/srv", fileSystem: "ext4" }, "mounted"],
  ["a disk with a file system is not empty", { fileSystem: "ext4" }, "signature"],
  ["a disk with an empty partition table is not empty", { partitionTable: "dos" }, "partitions"],
  ["a disk that LVM or DRBD uses is not empty", { parts: 1 }, "in-use"],
  ["the content is unknown if the agent does not report it", { parts: undefined }, "unknown"],
])("%s", (_, change, content) => expect(diskContent({ ...empty, ...change })).toBe(content));
