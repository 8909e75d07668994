import type { Claim, Named, User } from "@/features/storage/disks/model/claims";
import { isReported, isSystemMount, linkOf, pathsOf, volumeOf } from "@/protocol/device-names";
import type { HostDisk } from "@/protocol/host-report";
import type { Device } from "@/protocol/node-devices";

/**
 * Who uses a disk. `system`: the node's own system; `outside`: it is mounted, but not by the cluster; `free`: nothing is
 * on it; `unknown`: something is, or may be, and nobody is known to use it. `possibly`: who may.
 */
export type Use =
  | User
  | { kind: "system" }
  | { kind: "outside" }
  | { kind: "free" }
  | { kind: "unknown"; possibly: readonly User[] };

/** Whether a claim means this device of a node. */
export function isMeant({ named, mounted }: Claim, node: string, disk: HostDisk): boolean {
  // Whatever name the resource has for it: it is online here, and this is mounted in its directory.
  if (mounted?.nodes.includes(node) && disk.mountPoint === mounted.directory) return true;
  if (named.by === "path") return pathsOf(disk).includes(named.path);
  if (named.by === "content") return pathsOf(disk).includes(linkOf(named.text));
  if (named.by !== "volume-group") return false;
  const volume = volumeOf(disk);
  return volume?.group === named.group && (named.volume ?? volume.volume) === volume.volume;
}

export const isReplicated = ({ name }: HostDisk): boolean => /^drbd\d/.test(name);
/** Signatures of disks that something else is made of: nobody mounts them. */
const membership = /_member$|^(drbd|swap|crypto_LUKS)$/;

/** Whether a claim that no device of the node answers to may mean this device, or a part of it. */
export function mayBeMeant(named: Named, device: Device): boolean {
  const { disk, children } = device;
  if (children.some((child) => mayBeMeant(named, child))) return true;
  const { fileSystem } = disk;
  if (named.by === "unknown") return disk.type === "disk" || disk.type === "mpath";
  if (named.by === "drbd") return fileSystem === "drbd" || isReplicated(disk);
  if (named.by === "path" && isReported(named.path)) return false;
  // A group's name is only reported with its active volumes.
  if (fileSystem === "LVM2_member") return named.by !== "content" && children.length === 0;
  if (named.by === "volume-group" || membership.test(fileSystem ?? "")) return false;
  return fileSystem !== null || (named.by === "path" && children.length === 0);
}

/** What is certain of a device: who uses it, or what is made of it. */
export function certainUses(device: Device, usersOf: (device: Device) => readonly User[]): Use[] {
  const { disk, children } = device;
  const users = usersOf(device);
  const own: readonly Use[] =
    users.length > 0 || disk.mountPoint === null
      ? users
      : [{ kind: isSystemMount(disk.mountPoint) ? "system" : "outside" }];
  return distinct([...own, ...children.flatMap((child) => certainUses(child, usersOf))]);
}

/** Nothing is on it, nor on any part of it. Not known of a broken disk, nor where an agent does not look at parts. */
export const isEmpty = ({ disk, children }: Device): boolean =>
  disk.size > 0 &&
  disk.fileSystem === null &&
  disk.mountPoint === null &&
  disk.parts === children.length &&
  !isReplicated(disk) &&
  children.every(isEmpty);

export function distinct<Each extends Use>(uses: readonly Each[]): Each[] {
  return [...new Map(uses.map((use) => [`${use.kind} ${"name" in use ? use.name : ""}`, use])).values()];
}
