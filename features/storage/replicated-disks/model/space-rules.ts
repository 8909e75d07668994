import { type Device, isInstanceStore, withParents } from "@/protocol/node-devices";

/** A place that suits. `identities`: of the disks below it. */
export interface PlaceFacts {
  freeBytes: number;
  sectorBytes: number;
  identities: string[];
}

const GIB = 1024 ** 3;

/** What a file must leave free: a tenth of its file system, from 1 to 20 GiB. */
export const reserveOf = (totalBytes: number): number => Math.min(20 * GIB, Math.max(GIB, totalBytes / 10));

/** Holes in a file are filled only if this much stays free. */
export const REFILL_RESERVE_BYTES = GIB / 4;

/** These overwrite in place, so a write to allocated space needs no more of it. */
export const keepsAllocation = (fileSystem: string): boolean => ["ext4", "xfs"].includes(fileSystem);

/** Whether a device lies wholly on lasting, fully provisioned disks of its own server. */
export const isLocalStorage = (device: Device): boolean =>
  withParents(device).every((each) => {
    const { name, type, links = [] } = each.disk;
    const isVirtual = type === "disk" && /^(drbd|nbd|rbd|z?ram|zd)\d/.test(name);
    const isPool = type === "lvm" && /(-[tv]pool|_[tv]data)$/.test(name);
    const isRemote = type === "mpath" || links.some((link) => /\/by-path\/(.*-)?(iscsi|fc)-/.test(link));
    return !(type === "loop" || isVirtual || isPool || isRemote || isInstanceStore(each));
  });
