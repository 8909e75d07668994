import { withReplicatedDisk } from "@/features/storage/replicated-disks/compiler/with-replicated-disk";
import { ids } from "@/features/storage/testing/operation";
import type { RequestOf } from "@/protocol/operation";
import { sampleDefinition } from "@/server/clusters/sample-reports";

/** The sample cluster with the replicated disk Data. */
export const withDisk = (mountPoint = "/srv/data") =>
  withReplicatedDisk(sampleDefinition, { group: "Data", minor: 0, mountPoint });

type NewDisk = RequestOf<"replicated-disk.create">;

/** The request that makes that disk. */
export const newDiskRequest = (disks: NewDisk["disks"]): NewDisk => ({
  ...ids,
  type: "replicated-disk.create",
  name: "Data",
  network: "Private",
  mountPoint: "/srv/data",
  fileSystem: "ext4",
  owner: null,
  source: null,
  disks,
});
