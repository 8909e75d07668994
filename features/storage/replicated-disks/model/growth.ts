import type { Room } from "@/features/storage/replicated-disks/protocol-upkeep";
import { problemError } from "@/protocol/phrase";

export const MIB = 1024 ** 2;
/** ext4 leaves the end of a disk unused if it is too small for a block group. */
export const SMALLEST_GROWTH_BYTES = 8 * MIB;

/** `givenUp`: the snapshots that may be deleted. @throws ProblemError unless the node's device can grow to this size */
export function requireRoom(
  node: string,
  { largestBytes, snapshots }: Room,
  bytes: number,
  givenUp: readonly string[],
): void {
  if (bytes > largestBytes)
    throw problemError({
      code: "disk.cannot-extend",
      params: { node, megabytes: Math.floor(largestBytes / MIB) },
    });
  for (const { name: snapshot, isOpen } of snapshots) {
    if (isOpen) throw problemError({ code: "disk.snapshot-open", params: { node, snapshot } });
    if (!givenUp.includes(snapshot))
      throw problemError({ code: "disk.has-snapshot", params: { node, snapshot } });
  }
}
