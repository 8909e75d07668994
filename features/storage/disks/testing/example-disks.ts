import type { Printed } from "@/agent/host/example-disks";
import { exampleState } from "@/components/console/testing/example-state";
import { storageRows } from "@/features/storage/disks/model/storage-rows";
import type { ClusterState } from "@/protocol/console-state";
import type { HostDisk, HostReport } from "@/protocol/host-report";

/** An empty disk with a persistent name, as an agent reports it. */
export const hostDisk = (changes: Partial<HostDisk> = {}): HostDisk => ({
  name: "sdb",
  path: `/dev/${changes.name ?? "sdb"}`,
  size: 1e9,
  type: "disk",
  fileSystem: null,
  mountPoint: null,
  ids: ["wwn-0x1"],
  partitionTable: null,
  readOnly: false,
  parts: 0,
  ...changes,
});

export const systemDisk: Printed = {
  name: "sda",
  pttype: "gpt",
  ids: ["ata-SAMSUNG_MZ7LH480_S45NNA0M1", "wwn-0x5002538e00000001"],
  children: [
    { name: "sda1", type: "part", fstype: "vfat", pttype: "gpt", mountpoint: "/boot/efi" },
    { name: "sda2", type: "part", fstype: "ext4", pttype: "gpt", mountpoint: "/" },
  ],
};

/** Every node reports a snapshot of this name. */
export const SNAPSHOT = "monday";

const [example] = Object.values(exampleState.clusters);
type Resource = Partial<ClusterState["resources"][string]>;

/** Rows of a cluster with these disks on its nodes, and these resources. null: the node never reported. */
export function rowsOf(
  disks: Record<string, readonly HostDisk[] | null>,
  resources: Record<string, Resource> = {},
  others: Partial<Pick<ClusterState, "diskWitness" | "fencing">> = {},
  fenceDisks: Record<string, string> = {},
  silent: readonly string[] = [],
) {
  if (!example) throw new Error("no example");
  const serverOf = (node: string) => `server-${node}`;
  const report = (own: readonly HostDisk[]) => ({
    disks: own,
    snapshots: [{ store: { snapshots: [{ name: SNAPSHOT }] } }],
    fileSystems: own.flatMap(({ mountPoint, size }) =>
      mountPoint === null ? [] : [{ mountPoint, size, free: size / 2 }],
    ),
  });
  const cluster = {
    diskWitness: null,
    fencing: example.fencing,
    ...others,
    nodes: Object.fromEntries(Object.keys(disks).map((name) => [name, { name, serverId: serverOf(name) }])),
    resources: Object.fromEntries(
      Object.entries(resources).map(([name, resource]) => [
        name,
        { name, type: "ocf:heartbeat:Filesystem", nodes: [], parameters: {}, ...resource },
      ]),
    ),
  };
  const servers = Object.entries(disks).map(([name, own]) => [
    serverOf(name),
    {
      connection: silent.includes(name) ? "silent" : "connected",
      report: own && (report(own) as HostReport),
    },
  ]);
  return storageRows(cluster as never, Object.fromEntries(servers), fenceDisks);
}
