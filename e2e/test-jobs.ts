import type { Chosen } from "@/e2e/chosen-tests";
import type { PartName, TestFile } from "@/e2e/test-files";

/** One process of a run. */
export interface Job {
  name: string;
  part: PartName;
  paths: string[];
  runsAlone: boolean;
  /** Expected, from earlier runs. */
  seconds: number;
}

/** Seconds by the path of a file that takes turns, or by the name of another part. */
export type Times = Record<string, number>;

const UNKNOWN_SECONDS = 300;
const LABS_AT_ONCE = 2;

/** The files of these parts take turns on two labs, or two consoles. Each other part is one job. */
export const takesTurns = ({ part }: { part: PartName }): boolean =>
  ["screens", "hosts", "browser"].includes(part);

/** The longest first. */
export function jobsOf({ checks, files }: Chosen, times: Times): Job[] {
  const nameOf = (file: TestFile) => (takesTurns(file) ? (file.stand ?? file.path) : file.part);
  const secondsOf = (key: string) => times[key] ?? UNKNOWN_SECONDS;
  const jobs = new Map<string, Job>();
  const jobOf = (name: string, part: PartName): Job => {
    const seconds = takesTurns({ part }) ? 0 : secondsOf(part);
    const job = jobs.get(name) ?? { name, part, paths: [], runsAlone: false, seconds };
    jobs.set(name, job);
    return job;
  };
  if (checks) jobOf("checks", "checks");
  for (const file of files) {
    const job = jobOf(nameOf(file), file.part);
    job.paths.push(file.path);
    job.runsAlone = file.runsAlone;
    if (takesTurns(file)) job.seconds += secondsOf(file.path);
  }
  return [...jobs.values()].sort((a, b) => b.seconds - a.seconds);
}

/**
 * Share `K/N` of the jobs. Each job goes to the share that has the least work so far.
 * @throws Error unless 1 ≤ K ≤ N
 */
export function shardOf(jobs: readonly Job[], shard: string): Job[] {
  const [index = 0, count = 0] = /^(\d+)\/(\d+)$/.exec(shard)?.slice(1).map(Number) ?? [];
  if (index < 1 || index > count) throw new Error(`--shard needs K/N with K from 1 to N, not ${shard}.`);
  const work = Array<number>(count).fill(0);
  return jobs.filter((job) => {
    const least = Math.min(...work);
    const at = work.indexOf(least);
    work[at] = least + job.seconds * (job.runsAlone || job.part === "unit" ? LABS_AT_ONCE : 1);
    return at === index - 1;
  });
}

/** Runs two jobs at a time, and then those that need the machine alone. */
export async function runInTurn(jobs: readonly Job[], run: (job: Job) => Promise<unknown>): Promise<void> {
  const waiting = jobs.filter(({ runsAlone }) => !runsAlone);
  const work = async () => {
    for (let job = waiting.shift(); job; job = waiting.shift()) await run(job);
  };
  await Promise.all(Array.from({ length: LABS_AT_ONCE }, work));
  for (const job of jobs) if (job.runsAlone) await run(job);
}
