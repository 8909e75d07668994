import { spawnSync } from "node:child_process";
import { Command, InvalidArgumentError, Option } from "commander";
import { missingForLab } from "@/lab/fitness";
import { build } from "@/lab/stand/build";
import { installSystemPackages } from "@/lab/system-packages";
import { playDiskRounds } from "@/lab/torture/disks/play-disk-rounds";
import { diskTorture } from "@/lab/torture/disks/torture-disks";
import { coverage } from "@/lab/torture/month/coverage";
import { type MonthOptions, playMonth, steps, subjects } from "@/lab/torture/month/play-month";
import { planRound, planRounds } from "@/lab/torture/plan";
import { summary } from "@/lab/torture/report";
import { run } from "@/lab/torture/run";
import { watchdogTorture } from "@/lab/torture/watchdog/torture-watchdog";

const whole = (text: string) => {
  if (!/^[1-9]\d{0,8}$/.test(text)) throw new InvalidArgumentError("a whole number above 0 is meant");
  return Number(text);
};

/** `npm run torture`: faults upon faults on a real cluster, and whether what it promises held. */
const program = new Command("torture")
  .description(
    "faults F1 to F24 and random pairs of them on a real cluster; the invariants I1 to I10 are checked from outside",
  )
  .option("--rounds <number>", "how many rounds", whole, 20)
  .option("--seed <number>", "the same seed plays the same rounds (default: a new one, printed)", whole)
  .option("--from <round>", "begin with this round of the seed", whole, 1)
  .option("--only <round>", "this round of the seed alone", whole)
  .option("--minutes <number>", "begin no round after so many minutes", whole)
  .option("--without-fencing", "nothing is ever fenced: proves that the checkers see two owners", false)
  .option("--fast", "the timing LAN-fast, a fencing delay in milliseconds and the fast address agent", false)
  .option(
    "--watchdog",
    "faults of two nodes that only their watchdogs fence, with a witness and a replicated disk",
    false,
  )
  .addOption(
    new Option(
      "--kernel <kernel>",
      "uml: faults of a replicated disk, on hosts with their own kernel",
    ).choices(["uml"]),
  )
  .addOption(
    new Option(
      "--month [kind]",
      "ordinary commands and faults against an application with data; each round is one step",
    ).choices(Object.keys(subjects)),
  )
  .addOption(new Option("--steps <names...>", "with --month: play only these").choices(Object.keys(steps)))
  .option(
    "--without-guard",
    "with --month: nothing is refused for the sake of data; proves that losses are seen",
    false,
  )
  .option("--soak", "the tests that `npm test -- all` shortens, at their full length", false);

type Kind = keyof typeof subjects;

interface Options {
  rounds: number;
  seed?: number;
  from: number;
  only?: number;
  minutes?: number;
  withoutFencing: boolean;
  fast: boolean;
  watchdog: boolean;
  kernel?: "uml";
  /** true: every kind. */
  month?: Kind | true;
  steps?: string[];
  withoutGuard: boolean;
  soak: boolean;
}

const say = (line: string) => console.log(line);

program.action(async ({ rounds, from, only, minutes, withoutFencing, ...given }: Options) => {
  if (given.soak) return soak();
  const seed = given.seed ?? 1 + Math.floor(Math.random() * 999_999);
  const planned = only
    ? [planRound(seed, only)]
    : planRounds(seed, rounds).filter(({ number }) => number >= from);
  say(`torture: seed ${seed}, ${planned.length} rounds`);
  await installSystemPackages("lab", say);
  const missing = await missingForLab();
  if (missing.length > 0) throw new Error(missing.join("\n"));
  await build(say);
  if (given.month)
    return tortureMonth(given.month, {
      seed,
      steps: rounds,
      minutes,
      only: given.steps,
      withoutGuard: given.withoutGuard,
    });
  const stopping = new AbortController();
  process.once("SIGINT", () => {
    say("this round is played to its end, so that nothing stays broken; Ctrl-C again ends at once");
    stopping.abort();
  });
  const options = {
    seed,
    rounds: planned,
    fencing: !withoutFencing,
    fast: given.fast,
    folder: "test-results",
    minutes,
    signal: stopping.signal,
    say,
  };
  if (given.kernel || given.watchdog) {
    const torture = given.watchdog ? watchdogTorture : diskTorture;
    // Without fencing, a loss proves that the ledger sees one.
    process.exitCode = (await playDiskRounds(torture, options)) === withoutFencing ? 0 : 1;
    return;
  }
  const report = await run(options);
  say(`\n${summary.ofRun(report)}`);
  const violations = report.rounds.flatMap((round) => round.violations);
  const twoOwners = violations.some(({ invariant }) => invariant === "I1");
  if (withoutFencing && !twoOwners)
    say("Without fencing no two owners were seen: the checkers prove nothing.");
  process.exitCode = (withoutFencing ? twoOwners : violations.length + report.broken.length === 0) ? 0 : 1;
});

function soak(): void {
  const tests = ["memory-pressure.uml", "upkeep.uml", "partitions.lab", "databases.hosts"];
  const env = { ...process.env, TEST_DEPTH: "soak" };
  process.exitCode = spawnSync("npm", ["test", "--", ...tests], { env, stdio: "inherit" }).status ?? 1;
}

async function tortureMonth(month: Kind | true, options: Omit<MonthOptions, "kind" | "say">) {
  const excused = Object.values(coverage).filter((each) => typeof each !== "string").length;
  say(`${Object.keys(coverage).length - excused} types of operations are played, ${excused} are excused`);
  for (const kind of month === true ? (Object.keys(subjects) as Kind[]) : [month]) {
    const tell = (line: string) => say(`${new Date().toISOString().slice(11, 19)} ${line}`);
    const { played, proofs, acknowledged, lost, violations } = await playMonth({
      ...options,
      kind,
      say: tell,
    });
    say(
      `${kind}: ${played} steps, ${proofs} crashes under a green verdict, ${acknowledged} acknowledged writes, ${lost} lost, ${violations.length} violations`,
    );
    if (options.withoutGuard ? lost === 0 : violations.length > 0) process.exitCode = 1;
  }
}

program.parseAsync().catch((thrown) => {
  console.error(thrown instanceof Error ? thrown.message : String(thrown));
  process.exitCode = 1;
});
