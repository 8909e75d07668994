import type { Claim } from "@/features/storage/disks/model/claims";
import { isMeant } from "@/features/storage/disks/model/disk-use";
import { findDevice, identitiesBelow, isSeenAmong } from "@/protocol/device-names";
import type { HostDisk } from "@/protocol/host-report";
import { type Device, devicesOf, withChildren, withParents } from "@/protocol/node-devices";
import { problemError } from "@/protocol/phrase";
import type { WantedDisk } from "@/protocol/wanted-disk";

interface NodeDisks {
  node: string;
  disks: readonly HostDisk[];
}

/** @throws ProblemError if the cluster's configuration names the disk, or another node uses it or could use its data */
export function requireNoOtherUse(
  { node, device, hasData }: WantedDisk,
  nodes: readonly NodeDisks[],
  claims: readonly Claim[],
): void {
  const own = findDevice(nodes.find((each) => each.node === node)?.disks ?? [], device);
  const requireUnclaimed = (means: (claim: Claim) => boolean) => {
    const user = claims.find(means)?.user;
    if (user)
      throw problemError({
        code: "disk.claimed",
        params: { device, user: "name" in user ? user.name : "SBD" },
      });
  };
  requireUnclaimed(({ named }) => named.by === "path" && named.path === device);
  if (!own) {
    if (hasData) throw problemError({ code: "disk.missing", params: { device }, detail: { node } });
    return;
  }
  for (const { node: on, disks } of nodes) {
    const same = on === node ? [own] : devicesOf(disks).filter((other) => isSame(own, other, hasData));
    const overlapping = same.flatMap((each) => [...withParents(each), ...withChildren(each)]);
    requireUnclaimed((claim) => overlapping.some(({ disk }) => isMeant(claim, on, disk)));
    if (on === node) continue;
    const params = { device, node: on };
    if (same.some(isBusy)) throw problemError({ code: "disk.used-elsewhere", params });
    if (hasData && isSeenAmong(own, disks)) throw problemError({ code: "disk.seen-elsewhere", params });
  }
}

/** Cloned machines have the same UUIDs on different disks. Data that is on no recognizable disk may be either. */
function isSame(one: Device, other: Device, hasData = false): boolean {
  const share = (namesOf: (device: Device) => string[]) =>
    namesOf(one).some((name) => namesOf(other).includes(name));
  if (identitiesBelow(one).length > 0) return share(identitiesBelow) && share(({ disk }) => disk.ids ?? []);
  return (
    hasData && share(({ disk }) => disk.links?.filter((link) => link.startsWith("/dev/disk/by-uuid/")) ?? [])
  );
}

const isBusy = ({ disk, children }: Device): boolean =>
  disk.mountPoint !== null || children.some((child) => child.disk.type !== "mpath" || isBusy(child));
