import { keptCount } from "@/features/storage/snapshots/model/schedule";
import {
  NEARLY_FULL_PERCENT,
  SIZE_MIB,
  type Snapshot,
  type SnapshotDisk,
  type SnapshotSettings,
  type StoreFacts,
} from "@/features/storage/snapshots/protocol";
import { problemError } from "@/protocol/phrase";

const MIB = 1024 ** 2;
/** Beside the scheduled ones: the next of them, a manual one, and one for a transfer. */
const SPARE_SNAPSHOTS = 3;
const EXTENT_MIB = SIZE_MIB.min;

const mibWith = (freeBytes: number, snapshots: StoreFacts["snapshots"]) =>
  Math.floor(snapshots.reduce((sum, { room }) => sum + (room?.bytes ?? 0), freeBytes) / MIB);

/** A snapshot also needs room for the application's own writes. */
const RESYNC_MARGIN = 1.5;

const roundUp = (mib: number) => Math.ceil(mib / EXTENT_MIB) * EXTENT_MIB;
const roundDown = (mib: number) => Math.floor(mib / EXTENT_MIB) * EXTENT_MIB;

/** A snapshot of this size cannot fill up. Its table takes 16 bytes per chunk of 64 KiB. */
const largestSize = ({ volumeBytes = Number.POSITIVE_INFINITY }: StoreFacts) =>
  roundUp((volumeBytes / MIB) * (1 + 1 / 4096));

/** The size in MiB with which a classic snapshot survives DRBD's resync after a crash; 0: there is no resync. */
export const resyncSize = (facts: StoreFacts): number =>
  Math.min(largestSize(facts), roundUp(((facts.resyncBytes ?? 0) / MIB) * RESYNC_MARGIN));

const evenShare = ({ freeBytes, snapshots }: StoreFacts, settings: SnapshotSettings) =>
  Math.max(EXTENT_MIB, roundDown(mibWith(freeBytes, snapshots) / (keptCount(settings) + SPARE_SNAPSHOTS)));

/** The room of a classic LVM snapshot in MiB: an even share, or enough for a resync if half a share remains for transfers. */
export function sizeFor(facts: StoreFacts, settings: SnapshotSettings): number {
  if (settings.sizeMib) return roundUp(settings.sizeMib);
  const share = evenShare(facts, settings);
  const lasting = keptCount(settings) === 0 ? 1 : keptCount(settings) + SPARE_SNAPSHOTS - 1;
  const fits = lasting * resyncSize(facts) + share / 2 <= mibWith(facts.freeBytes, facts.snapshots);
  return fits ? Math.max(share, resyncSize(facts)) : share;
}

/** Exceeds a share only while transfers keep their room. All but manual snapshots make do with what is left. */
export function sizeOfNext(
  facts: StoreFacts,
  settings: SnapshotSettings,
  purpose: Snapshot["purpose"],
): number {
  const [wanted, share, free] = [sizeFor(facts, settings), evenShare(facts, settings), facts.freeBytes / MIB];
  if (settings.sizeMib) return wanted;
  if ((purpose === "manual" || purpose === "scheduled") && wanted + share / 2 <= free) return wanted;
  if (purpose === "manual") return share;
  if (purpose === "scheduled") return Math.max(roundUp(share / 2), Math.min(share, roundDown(free)));
  return Math.max(roundUp(share / 5), Math.min(share, roundDown(purpose === "transfer" ? free : free / 2)));
}

/**
 * The resync after a crash must not fill the snapshot of a half-restored disk. In MiB; `missing`: in the volume group. null: the
 * snapshot is large enough.
 */
export function sizeForRollback(facts: StoreFacts, name: string): { size: number; missing: number } | null {
  const room = facts.snapshots.find((each) => each.name === name)?.room;
  if (!room || !facts.resyncBytes) return null;
  const now = room.bytes / MIB;
  // The percentage is rounded down, and DRBD also writes its metadata.
  const used = (now * ((room.usedPercent ?? 100) + 1)) / 100;
  const size = Math.min(largestSize(facts), roundUp(used + (1.05 * facts.resyncBytes) / MIB));
  return size > now ? { size, missing: Math.max(0, size - now - roundDown(facts.freeBytes / MIB)) } : null;
}

/** In MiB; null: the snapshot cannot be given more room, or needs none. */
export function enlargedSize(facts: StoreFacts, { room, state }: Snapshot): number | null {
  if (!room || state !== "usable") return null;
  const now = room.bytes / MIB;
  const size = Math.min(
    Math.max(2 * now, resyncSize(facts)),
    largestSize(facts),
    now + roundDown(facts.freeBytes / MIB),
  );
  return size > now ? size : null;
}

export const isFilling = (facts: StoreFacts, { room, state }: Snapshot): boolean =>
  state === "usable" && room !== null && isNearlyFull(room) && room.bytes / MIB < largestSize(facts);

/** The first snapshot that is nearly full and can be given more room. */
export const snapshotToEnlarge = (
  stores: SnapshotDisk["stores"],
): { node: string; snapshot: string } | undefined =>
  stores.flatMap((store) =>
    store.snapshots
      .filter((each) => isFilling(store, each) && enlargedSize(store, each) !== null)
      .map(({ name }) => ({ node: store.node, snapshot: name })),
  )[0];

export const isNearlyFull = ({ usedPercent }: { usedPercent: number | null }): boolean =>
  (usedPercent ?? 0) >= NEARLY_FULL_PERCENT;

/** A full thin pool or btrfs stops the disk itself, so they refuse early. */
export function requireRoom(facts: StoreFacts, needed: number, free = mibWith(facts.freeBytes, [])): void {
  if (isNearlyFull(facts))
    throw problemError({ code: "snapshot.pool-full", params: { percent: facts.usedPercent ?? 0 } });
  if (facts.kind === "lvm" && needed > free)
    throw problemError({ code: "snapshot.no-room", params: { needed, free } });
}

/** A new snapshot is taken before the oldest is deleted. */
export function requireRoomForSchedule(facts: StoreFacts, settings: SnapshotSettings): void {
  if (facts.kind !== "lvm" || keptCount(settings) === 0) return;
  const scheduled = facts.snapshots.filter(({ purpose }) => purpose === "scheduled");
  requireRoom(
    facts,
    (keptCount(settings) + 1) * sizeFor(facts, settings),
    mibWith(facts.freeBytes, scheduled),
  );
}
