import { expect, it } from "vitest";
import {
  enlargedSize,
  isFilling,
  resyncSize,
  sizeFor,
  sizeForRollback,
  sizeOfNext,
} from "@/features/storage/snapshots/model/room";
import { noSettings, type Snapshot, type StoreFacts } from "@/features/storage/snapshots/protocol";

const MIB = 1024 ** 2;
const snapshot = (mib: number): Snapshot => ({
  name: "monday",
  at: 0,
  purpose: "manual",
  room: { bytes: mib * MIB, usedPercent: 88 },
  state: "usable",
  mountPoint: null,
});
const belowDrbd = (volume: number, free: number, snapshots: Snapshot[] = []): StoreFacts => ({
  kind: "lvm",
  freeBytes: free * MIB,
  usedPercent: null,
  snapshots,
  volumeBytes: volume * MIB,
  resyncBytes: Math.min(volume, 4948) * MIB,
});

it("a snapshot below DRBD gets room for a resync, and a transfer still fits beside it", () => {
  expect(sizeFor(belowDrbd(200, 300), noSettings)).toBe(204);
  expect(sizeOfNext(belowDrbd(200, 96, [snapshot(204)]), noSettings, "transfer")).toBe(96);
  expect(sizeFor(belowDrbd(50_000, 12_000), noSettings)).toBe(7424);
});

it("a schedule that has no room for that keeps its even shares, which are known to be too small", () => {
  const facts = belowDrbd(50_000, 12_000);
  expect([sizeFor(facts, { ...noSettings, daily: 7 }), resyncSize(facts)]).toEqual([1200, 7424]);
});

it("a shared disk has no resync", () => {
  expect(sizeFor({ ...belowDrbd(200, 300), resyncBytes: undefined }, noSettings)).toBe(100);
});

it("a snapshot grows as far as there is room, and one as large as its volume cannot fill up", () => {
  expect([300, 22, 0].map((free) => enlargedSize(belowDrbd(200, free), snapshot(100)))).toEqual([
    204,
    120,
    null,
  ]);
  expect([100, 204].map((mib) => isFilling(belowDrbd(200, 0), snapshot(mib)))).toEqual([true, false]);
});

it.each([
  [10_240, ["manual", "before-switch", "transfer"]],
  [16_384, ["manual", "manual", "transfer"]],
  [10_240, ["before-switch", "manual", "transfer"]],
] as const)("a reserve of %i MiB holds the snapshots %j", (reserve, purposes) => {
  const facts = belowDrbd(50_000, reserve);
  for (const purpose of purposes) {
    const size = sizeOfNext(facts, noSettings, purpose);
    facts.snapshots.push(snapshot(size));
    facts.freeBytes -= size * MIB;
  }
  expect(facts.freeBytes).toBeGreaterThanOrEqual(0);
});

it("a rollback needs room for a resync beside what its snapshot holds", () => {
  expect(sizeForRollback(belowDrbd(50_000, 4000, [snapshot(1000)]), "monday")).toEqual({
    size: 6088,
    missing: 1088,
  });
  expect(sizeForRollback(belowDrbd(200, 0, [snapshot(204)]), "monday")).toBeNull();
});

it("a schedule goes on after other snapshots have taken more than their share", () => {
  const facts = belowDrbd(50_000, 3328, [7424, 7424, 7424].map(snapshot));
  expect(sizeOfNext(facts, { ...noSettings, daily: 1 }, "scheduled")).toBe(3328);
});
