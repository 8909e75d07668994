import { mkdir, readFile, rm } from "node:fs/promises";
import { writeAtomically } from "@/agent/write-atomically";
import { parseDrbdEvent } from "@/features/storage/replicated-disks/agent/drbd-events";
import { isComplete, volumesOf } from "@/features/storage/replicated-disks/agent/volumes";
import { type Comparison, comparisonSchema } from "@/features/storage/replicated-disks/protocol-upkeep";

// DRBD does not remember when it compared the copies, so each node records it.

const FOLDER = "/var/lib/understudy/comparisons";
const recordOf = (drbd: string) => `${FOLDER}/${encodeURIComponent(drbd)}.json`;

/** The last comparison that ran to its end. */
export async function readComparison(drbd: string): Promise<Comparison | null> {
  try {
    return comparisonSchema.parse(JSON.parse(await readFile(recordOf(drbd), "utf8")));
  } catch {
    return null;
  }
}

export const forgetComparison = (drbd: string): Promise<void> => rm(recordOf(drbd), { force: true });

export async function recordComparison(drbd: string): Promise<void> {
  const volumes = await volumesOf(drbd);
  // A failed disk also ends a comparison.
  if (!volumes.every(isComplete)) return;
  const differentKib = volumes
    .flatMap(({ peers }) => peers)
    .reduce((sum, peer) => sum + (peer.behindKib ?? 0), 0);
  await mkdir(FOLDER, { recursive: true });
  await writeAtomically(recordOf(drbd), JSON.stringify({ at: Date.now(), differentKib }), 0o600);
}

/** Returns a reader for lines of `drbdsetup events2`. A comparison that loses its connection has not `ended`. */
export function watchComparisons(ended: (drbd: string) => Promise<void>): (line: string) => Promise<void> {
  const running = new Set<string>();
  return async (line) => {
    const { name, replication } = parseDrbdEvent(line).values;
    if (!name || !replication) return;
    if (replication.startsWith("Verify")) running.add(name);
    else if (running.delete(name) && replication === "Established") await ended(name);
  };
}
