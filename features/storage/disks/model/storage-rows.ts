import { type Claim, claimsOf, type FenceDisks } from "@/features/storage/disks/model/claims";
import {
  certainUses,
  distinct,
  isEmpty,
  isMeant,
  isReplicated,
  mayBeMeant,
  type Use,
} from "@/features/storage/disks/model/disk-use";
import { type Sight, sameDisks } from "@/features/storage/disks/model/same-disks";
import type { StorageRow } from "@/features/storage/disks/model/storage-row";
import { unseenRows } from "@/features/storage/disks/model/unseen-rows";
import type { ClusterState, ConsoleState } from "@/protocol/console-state";
import { volumeOf } from "@/protocol/device-names";
import { persistentNames } from "@/protocol/disk-names";
import { type Device, devicesOf, isPath, isStorage } from "@/protocol/node-devices";

/** A claim with the devices that it means, and the nodes that see one of these disks. */
interface Found {
  claim: Claim;
  devices: ReadonlySet<Device>;
  nodes: ReadonlySet<string>;
}

/** Every disk that the nodes' last reports or the cluster's configuration name. */
export function storageRows(
  cluster: Pick<ClusterState, "nodes" | "resources" | "fencing" | "diskWitness">,
  servers: ConsoleState["servers"],
  fenceDisks: FenceDisks = {},
): StorageRow[] {
  const reports = Object.values(cluster.nodes).map(({ name, serverId }) => ({
    node: name,
    report: servers[serverId]?.report ?? null,
    isSilent: servers[serverId]?.connection !== "connected",
  }));
  const sights = reports.flatMap(({ node, report }): Sight[] =>
    report ? devicesOf(report.disks).map((device) => ({ node, report, device })) : [],
  );
  const disks = sameDisks(
    sights.filter((sight) => isStorage(sight.device) && !isPath(sight.device) && !isSnapshot(sight)),
  );
  const sbdDisks = reports.flatMap(({ report }) => report?.sbd?.disks ?? []);
  const found = claimsOf(cluster, fenceDisks, sbdDisks).map((claim) => find(claim, sights, disks));
  // The last report of a silent agent says nothing of a disk that was connected since.
  const namesAreReported = reports.every(
    ({ report, isSilent }) => !isSilent && report?.disks.every(({ ids }) => ids !== undefined),
  );
  const unseen = found.filter(({ devices }) => devices.size === 0).map(({ claim }) => claim);
  return [...disks.map((disk) => rowOf(disk, found)), ...unseenRows(unseen, namesAreReported)];
}

/** The snapshots of a cluster disk are listed with that disk. */
function isSnapshot({ report, device }: Sight): boolean {
  const volume = volumeOf(device.disk)?.volume;
  return (report.snapshots ?? []).some(({ store }) => store?.snapshots.some(({ name }) => name === volume));
}

function find(claim: Claim, sights: readonly Sight[], disks: readonly Sight[][]): Found {
  const meant = sights.filter(({ node, device }) => isMeant(claim, node, device.disk));
  // Who names a path uses the multipath device.
  const devices = new Set(meant.flatMap(({ device }) => (isPath(device) ? device.children : [device])));
  const holds = (device: Device): boolean => devices.has(device) || device.children.some(holds);
  const seen = disks.filter((disk) => disk.some(({ device }) => holds(device)));
  return { claim, devices, nodes: new Set(seen.flat().map(({ node }) => node)) };
}

function usesOf(disk: readonly Sight[], found: readonly Found[]): Use[] {
  const usersOf = (device: Device) =>
    found.filter(({ devices }) => devices.has(device)).map(({ claim }) => claim.user);
  const certain = disk.flatMap(({ device }) => certainUses(device, usersOf));
  if (certain.length > 0) return distinct(certain);
  const possibly = found
    .filter(({ nodes }) => !disk.some(({ node }) => nodes.has(node)))
    .filter(({ claim }) => disk.some(({ device }) => mayBeMeant(claim.named, device)))
    .map(({ claim }) => claim.user);
  const isFree = possibly.length === 0 && disk.every(({ device }) => isEmpty(device));
  return [isFree ? { kind: "free" } : { kind: "unknown", possibly: distinct(possibly) }];
}

function rowOf(sights: readonly Sight[], found: readonly Found[]): StorageRow {
  const disks = sights.map(({ device }) => device.disk);
  const parents = sights.flatMap(({ device }) => device.parents).filter((parent) => !isPath(parent));
  const type = disks[0]?.type ?? null;
  const mounts = sights.flatMap(({ node, report, device }) => {
    const { mountPoint } = device.disk;
    const free = report.fileSystems.find((each) => each.mountPoint === mountPoint)?.free ?? null;
    return mountPoint === null ? [] : [{ node, mountPoint, free }];
  });
  return {
    key: sights.map(({ node, device }) => `${node}:${device.disk.path}`).join(" "),
    seenBy: sights.map(({ node, device }) => ({ node, name: device.disk.name })),
    missing: false,
    names: [...new Set(disks.flatMap(persistentNames))],
    size: Math.max(...disks.map(({ size }) => size)) || null,
    // The kernel calls a replicated disk a disk.
    type: type === "disk" && disks.some(isReplicated) ? "drbd" : type,
    on: [...new Set(parents.map(({ disk }) => disk.name))],
    content: contentOf(sights, found),
    mounts,
    readOnlyOn: sights.filter(({ device }) => device.disk.readOnly).map(({ node }) => node),
    uses: usesOf(sights, found),
  };
}

function contentOf(sights: readonly Sight[], found: readonly Found[]): StorageRow["content"] {
  const devices = sights.map(({ device }) => device);
  // Below DRBD, udev finds either DRBD's metadata or the file system.
  if (devices.some(({ children }) => children.some(({ disk }) => isReplicated(disk)))) return "drbd";
  // For a partition, lsblk names the table that it is in.
  const signature = devices
    .map(({ disk }) => disk.fileSystem ?? (disk.type === "part" ? null : disk.partitionTable))
    .find(Boolean);
  if (signature) return signature;
  if (devices.every(({ disk }) => disk.mountPoint === null)) return "";
  // A mounted disk has a file system, also where udev did not note it.
  const mounter = found.find(
    ({ claim, devices: meant }) => claim.mounted?.nodes.length && devices.some((each) => meant.has(each)),
  );
  return mounter?.claim.mounted?.fileSystem ?? null;
}
