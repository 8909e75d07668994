import { SIZE_MIB } from "@/features/service-protection/protocol";

export const MIB = 1024 ** 2;
/** The service must be able to write after the copy. */
const RESERVE = 1.1;

/** Null: the data fits. */
export const lackOfSpace = (
  bytes: number,
  freeBytes: number,
): { neededMib: number; freeMib: number } | null =>
  bytes * RESERVE <= freeBytes
    ? null
    : { neededMib: Math.ceil((bytes * RESERVE) / MIB), freeMib: Math.floor(freeBytes / MIB) };

/** With room for the file system's journal, tables and reserved blocks. */
export const smallestDiskMib = (bytes: number): number =>
  Math.ceil((bytes * RESERVE * 1.1) / MIB) + SIZE_MIB.min;

/** Twice the data and at least 1 GiB, but at most half of the free space: Stop Protecting needs room too. */
export const proposedDiskMib = (bytes: number, freeBytes: number): number =>
  Math.max(
    smallestDiskMib(bytes),
    Math.floor(Math.min(Math.max(2 * bytes, 1024 * MIB), freeBytes / 2) / MIB),
  );
