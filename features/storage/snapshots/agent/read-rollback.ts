import { JobFiles } from "@/agent/jobs/job-files";
import { hasUnit } from "@/agent/jobs/job-unit";
import { runCommand } from "@/agent/run-command";
import { BLOCK, recordIn } from "@/features/storage/snapshots/agent/rollback-record";
import { SLOW } from "@/features/storage/snapshots/agent/store";
import { type StoreFacts, snapshotTasks } from "@/features/storage/snapshots/protocol";

const JOB = "snapshot.restore-blocks";
/** The time that the console may take to start the job of a rollback that has begun. */
const JOB_FOLLOWS_MS = 30_000;
const begunAt = new Map<string, number>();

export function expectJob(resource: string): void {
  begunAt.set(resource, performance.now());
}

async function isRunning(resource: string): Promise<boolean> {
  for (const job of await JobFiles.all()) {
    const request = await job.read("request");
    if (request?.type !== JOB || snapshotTasks[JOB].input.parse(request.input).resource !== resource)
      continue;
    if (await hasUnit(job.id)) return true;
  }
  return performance.now() - (begunAt.get(resource) ?? Number.NEGATIVE_INFINITY) < JOB_FOLLOWS_MS;
}

/** The unfinished rollback of a volume that is not mounted. */
export async function readRollback(
  resource: string,
  volume: string,
  { snapshots }: StoreFacts,
): Promise<StoreFacts["rollback"]> {
  // First, so that a job that ends meanwhile does not pass for an interrupted one.
  const wasRunning = await isRunning(resource);
  // Past the page cache, which DRBD and other nodes do not update.
  const { stdout } = await runCommand("dd", [`if=${volume}`, `bs=${BLOCK}`, "count=1", "iflag=direct"], SLOW);
  const record = recordIn(stdout);
  if (record)
    return {
      snapshot: record.snapshot,
      percent: Math.floor((100 * record.done) / record.total),
      isRunning: wasRunning,
    };
  // Earlier agents only erased the superblock.
  const isErased = snapshots.length > 0 && stdout === "\0".repeat(BLOCK);
  return isErased ? { snapshot: null, percent: 0, isRunning: false } : undefined;
}
