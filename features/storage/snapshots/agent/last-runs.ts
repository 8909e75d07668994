import { mkdir, readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { writeAtomically } from "@/agent/write-atomically";
import { type LastRun, lastRunSchema } from "@/features/storage/snapshots/protocol";
import { toProblem } from "@/protocol/problem";

const folderOf = (resource: string) => join("/var/lib/understudy/disk-jobs", resource);

export async function readRuns(resource: string): Promise<LastRun[]> {
  const files = (await readdir(folderOf(resource)).catch(() => [])).filter((name) => name.endsWith(".json"));
  return Promise.all(
    files.map(async (name) =>
      lastRunSchema.parse(JSON.parse(await readFile(join(folderOf(resource), name), "utf8"))),
    ),
  );
}

/** Keeps the outcome of a job for the server's report. `work` returns the time of its snapshot. */
export async function recordRun(resource: string, id: string, work: () => Promise<number>): Promise<void> {
  await mkdir(folderOf(resource), { recursive: true, mode: 0o700 });
  const save = (outcome: Pick<LastRun, "problem" | "recoveryPoint">) =>
    writeAtomically(
      join(folderOf(resource), `${id}.json`),
      JSON.stringify({ id, at: Date.now(), ...outcome }),
      0o600,
    );
  try {
    await save({ problem: null, recoveryPoint: await work() });
  } catch (thrown) {
    if (toProblem(thrown).code === "task.cancelled") throw thrown;
    const before = (await readRuns(resource)).find((run) => run.id === id);
    await save({ problem: toProblem(thrown), recoveryPoint: before?.recoveryPoint ?? null });
    throw thrown;
  }
}
