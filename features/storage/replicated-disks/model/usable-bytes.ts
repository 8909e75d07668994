import { MIB } from "@/features/storage/replicated-disks/model/growth";

const BLOCK = 4096;
/** DRBD's superblock and activity log. */
const FIXED_BLOCKS = 9;

/** What is left of a disk for data. DRBD keeps its metadata at the end, with one bit for every block. */
export function usableBytes(deviceBytes: number): number {
  const bitmapBlocks = Math.ceil(deviceBytes / BLOCK / (8 * BLOCK));
  return Math.max(0, Math.floor(deviceBytes / BLOCK) - bitmapBlocks - FIXED_BLOCKS) * BLOCK;
}

/** The smallest device that holds this much data. */
export function deviceMibFor(dataBytes: number): number {
  let mib = Math.ceil(dataBytes / MIB);
  while (usableBytes(mib * MIB) < dataBytes) mib++;
  return mib;
}
