import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { type Bench, openBench } from "@/lab/torture/bench";
import { becomesHealthy, forgetFailures, repairByHand } from "@/lab/torture/health";
import { judge } from "@/lab/torture/judge";
import { monotonicMs } from "@/lab/torture/monotonic";
import type { Round } from "@/lab/torture/plan";
import { playRound } from "@/lab/torture/play-round";
import { type Report, type RoundResult, summary, timesOf } from "@/lab/torture/report";
import { saveHostLogs } from "@/lab/torture/save-host-logs";

export interface RunOptions {
  seed: number;
  rounds: Round[];
  fencing: boolean;
  fast?: boolean;
  /** Where the report and the evidence of each violation go. */
  folder: string;
  /** No round begins after so many minutes. */
  minutes?: number;
  /** No round begins once it is aborted. */
  signal?: AbortSignal;
  say: (line: string) => void;
}

/** The planned rounds, until time is up or the run is aborted. */
export function* dueRounds({ rounds, minutes, signal }: RunOptions): Generator<Round> {
  const latest = monotonicMs() + (minutes ?? Number.POSITIVE_INFINITY) * 60_000;
  for (const round of rounds) if (monotonicMs() <= latest && !signal?.aborted) yield round;
}

/** Plays the rounds one after another on one bench and keeps the report current after each. */
export async function run(options: RunOptions): Promise<Report> {
  const { seed, rounds, fencing, fast, folder, say } = options;
  await mkdir(folder, { recursive: true });
  const report: Report = {
    seed,
    fencing,
    startedAt: new Date().toISOString(),
    planned: rounds.length,
    rounds: [],
    broken: [],
  };
  const bench = await openBench({ name: `torture-${process.pid}`, fencing, fast, onProgress: say });
  try {
    if ((await becomesHealthy(bench, 60, say)) === null)
      throw new Error("the cluster is not healthy to begin with");
    for (const round of dueRounds(options)) {
      try {
        const result = await playAndJudge(bench, round, folder);
        report.rounds.push(result);
        say(summary.ofRound(result));
      } catch (thrown) {
        const broken = { ...round, why: String(thrown).slice(0, 300) };
        report.broken.push(broken);
        say(summary.ofBroken(broken));
        await repairByHand(bench, say);
      }
      await writeFile(join(folder, "torture.json"), JSON.stringify(report, null, 2));
      await writeFile(join(folder, "torture.txt"), summary.ofRun(report));
    }
  } finally {
    await bench.close();
  }
  return report;
}

/** One round with everything around it; the bench is healthy again when it ends. Throws what keeps it from being judged. */
export async function playAndJudge(bench: Bench, round: Round, folder: string): Promise<RoundResult> {
  const began = monotonicMs();
  const notes: string[] = [];
  const tell = (note: string) => notes.push(note);
  const record = await playRound(bench, round, tell);
  const verdict = judge(record, bench.stage.service);
  if (Object.values(verdict).some((found) => found.length > 0)) {
    const evidence = join(folder, `torture-round-${round.number}`);
    await saveHostLogs(bench.stage.stand.lab.hosts, evidence);
    await writeFile(join(evidence, "record.json"), JSON.stringify(record, null, 1));
  }
  if (record.healthy === null) await repairByHand(bench, tell);
  await forgetFailures(bench).catch((thrown) => tell(`failures were not forgotten: ${String(thrown)}`));
  if ((await becomesHealthy(bench, 60, tell)) === null) await repairByHand(bench, tell);
  for (const sampler of [bench.hosts, bench.writer, bench.views]) sampler.forget(record.to);
  return { ...round, ...verdict, ...timesOf(record), notes, durationMs: Math.round(monotonicMs() - began) };
}
