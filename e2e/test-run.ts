import { writeFileSync } from "node:fs";
import { mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { parseArgs } from "node:util";
import { changesSince } from "@/e2e/changed-files";
import { chosenTests } from "@/e2e/chosen-tests";
import { type FileResult, RESULTS_FILE, record, secondsOf, summaryOf } from "@/e2e/file-result";
import { type Run, run, runWhenIdle } from "@/e2e/run-program";
import { findTestFiles } from "@/e2e/test-files";
import { type Job, jobsOf, runInTurn, shardOf, type Times, takesTurns } from "@/e2e/test-jobs";
import { cleanUpAfterThisProcess } from "@/lab/clean-up-after";
import { missingForLab } from "@/lab/fitness";
import { standInCache } from "@/lab/stand-ins/stand-in-cache";
import { standIns } from "@/lab/suite";
import { installSystemPackages } from "@/lab/system-packages";

// `npm test`. docs/internals/lab.md has its arguments.

const TIMES_FILE = "e2e/test-times.json";
const times: Times = JSON.parse(await readFile(TIMES_FILE, "utf8"));

/** Exits if the arguments are wrong, or only ask for the list. */
function readArguments() {
  try {
    const { positionals, values } = parseArgs({
      allowPositionals: true,
      options: {
        shard: { type: "string", default: "1/1" },
        from: { type: "string", default: "" },
        list: { type: "boolean" },
        "keep-times": { type: "boolean" },
      },
    });
    const chosen = chosenTests(positionals, findTestFiles(), changesSince);
    const jobs = shardOf(jobsOf(chosen, times), values.shard);
    if (!values.list)
      return { ...values, jobs, isAll: positionals.includes("all"), isShort: positionals.length === 0 };
    writeFileSync(process.stdout.fd, jobs.flatMap(({ paths }) => paths.map((path) => `${path}\n`)).join(""));
    process.exit(0);
  } catch (error) {
    console.error(error instanceof Error ? error.message : error);
    process.exit(2);
  }
}

/** Not through npx, whose shell takes all paths as one argument of limited length. */
function commandOf({ name, part, paths }: Job): [program: string, args: string[]] {
  if (part === "checks") return ["npm", ["run", "--silent", "check"]];
  const playwright = [
    ...["node_modules/@playwright/test/cli.js", "test", "--config=e2e/playwright.config.ts"],
    ...["--reporter=list,./e2e/playwright-reporter.ts", `--output=test-results/${name.replace(/\W+/g, "-")}`],
  ];
  const vitest = [
    ...["node_modules/vitest/vitest.mjs", "run", "--reporter=./e2e/vitest-reporter.ts"],
    part === "unit" ? "--reporter=default" : "--reporter=verbose",
  ];
  return [process.execPath, [...(part === "screens" || part === "browser" ? playwright : vitest), ...paths]];
}

const readResults = async (): Promise<FileResult[]> =>
  (await readFile(RESULTS_FILE, "utf8"))
    .split("\n")
    .filter(Boolean)
    .map((line) => JSON.parse(line));

/** A program counts as one test if it has no test files, or fails outside them. */
async function runProgram(name: string, paths: string[], how: Run, command: [string, string[]]) {
  const began = performance.now();
  const ok = await how(name, ...command);
  const seconds = Math.round((performance.now() - began) / 1000);
  console.log(`── ${name}: ${ok ? "passed" : "FAILED"} in ${seconds} s`);
  const own = (await readResults()).filter(({ path }) => paths.includes(path));
  const result = { path: name, setUpSeconds: 0, testSeconds: 0, passed: 0, failed: [], skipped: [] };
  const failed = [ok ? "no test ran" : "its output is above"];
  if (paths.length === 0) record({ ...result, testSeconds: seconds, ...(ok ? { passed: 1 } : { failed }) });
  else if (!own.some((file) => (ok ? file.passed : file.failed.length) > 0)) record({ ...result, failed });
  return { ok, seconds, own };
}

async function runJob(job: Job, how: Run = run): Promise<void> {
  const { ok, seconds, own } = await runProgram(job.name, job.paths, how, commandOf(job));
  if (!ok) return;
  if (takesTurns(job)) for (const file of own) times[file.path] = Math.round(secondsOf(file));
  else times[job.part] = seconds;
}

const { jobs, isAll, isShort, from, "keep-times": keepsTimes } = readArguments();
process.env.FROM_STEP = from;
if (isShort) process.env.TEST_DEPTH = "short";
await rm("test-results", { recursive: true, force: true });
await mkdir("test-results");
await writeFile(RESULTS_FILE, "");
await installSystemPackages(isAll ? "all" : "test", console.log);
const missing = await missingForLab();
if (missing.length === 0) await cleanUpAfterThisProcess();
else console.error(`This machine cannot carry the lab:\n${missing.map((line) => `  - ${line}`).join("\n")}`);

await runProgram("build", [], run, ["npm", ["run", "--silent", "build"]]);
// Their first build compiles Pacemaker, which can take longer than a test may wait for its lab.
if (jobs.some(({ paths }) => paths.some((path) => path.startsWith("e2e/distributions/"))))
  for (const name of standIns) await standInCache(name, console.log);
const ofParts = (...parts: Job["part"][]) => jobs.filter(({ part }) => parts.includes(part));
async function runTests(): Promise<void> {
  for (const job of ofParts("unit")) await runJob(job);
  await runInTurn(jobs.filter(takesTurns), runJob);
}
// Tests often wait for a database or a cluster. Work that only computes fills these gaps.
async function fillGaps(): Promise<void> {
  for (const job of ofParts("checks", "scheduler")) await runJob(job, runWhenIdle);
}
await Promise.all([runTests(), fillGaps()]);

if (keepsTimes) {
  const paths = new Set(findTestFiles().map(({ path }) => path));
  const kept = Object.entries(times).filter(([key]) => paths.has(key) || !key.includes("/"));
  await writeFile(TIMES_FILE, `${JSON.stringify(Object.fromEntries(kept.sort()), null, 2)}\n`);
}
const { lines, ok } = summaryOf(await readResults(), isAll);
console.log(`\n${lines.join("\n")}`);
process.exit(ok ? 0 : 1);
