import { readdirSync } from "node:fs";
import { mkdir, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { type Chosen, chosenTests, type PartName } from "@/e2e/chosen-tests";
import { failedBrowserTests, failedVitestTests } from "@/e2e/failed-tests";
import { type Run, run, runWhenIdle } from "@/e2e/run-program";
import { missingForLab } from "@/lab/fitness";
import { installSystemPackages } from "@/lab/system-packages";

/**
 * `npm test`: the set-up of the demo, then every test, closing with a line that counts them. A part that
 * breaks before it can count (a check, the build) counts as one failed test. `npm test -- NAME…` runs less.
 */
interface Counts {
  passed: number;
  failed: number;
  skipped: number;
}

const results = "test-results";
const total: Counts = { passed: 0, failed: 0, skipped: 0 };
const summary: string[] = [];
/** Names of what failed, with the first words of why: who reads only the end of the output finds them there. */
const failures: string[] = [];

/** Runs one part; `count` reads what its runner recorded. */
async function part(name: string, work: () => Promise<boolean>, count: (ok: boolean) => Promise<Counts>) {
  const started = performance.now();
  const ok = await work();
  const counts = await count(ok).catch(() => ({ passed: 0, failed: 1, skipped: 0 }));
  if (!ok && counts.failed === 0) counts.failed = 1;
  for (const key of ["passed", "failed", "skipped"] as const) total[key] += counts[key];
  summary.push(
    `${name}: ${counts.passed} passed, ${counts.failed} failed (${((performance.now() - started) / 1000).toFixed(0)} s)`,
  );
  return ok;
}

const oneTest = async (ok: boolean): Promise<Counts> => ({
  passed: ok ? 1 : 0,
  failed: ok ? 0 : 1,
  skipped: 0,
});

const vitestCounts = (file: string) => async (): Promise<Counts> => {
  const report = JSON.parse(await readFile(file, "utf8"));
  failures.push(...failedVitestTests(report));
  return {
    passed: report.numPassedTests,
    failed: report.numFailedTests + report.numFailedTestSuites - countFailedFilesWithTests(report),
    skipped: report.numPendingTests,
  };
};

/** A test file that failed because of its tests is counted by them already. */
function countFailedFilesWithTests(report: { numFailedTestSuites: number; numFailedTests: number }): number {
  return report.numFailedTests > 0 ? report.numFailedTestSuites : 0;
}

async function browserCounts(): Promise<Counts> {
  const report = JSON.parse(await readFile(`${results}/e2e.json`, "utf8"));
  failures.push(...failedBrowserTests(report));
  const { stats } = report;
  return { passed: stats.expected, failed: stats.unexpected + stats.flaky, skipped: stats.skipped };
}

type RunPart = (only: string[], how: Run) => Promise<boolean>;

const vitestPart =
  (name: PartName, options: string[]): RunPart =>
  (only, how) => {
    const file = `${results}/${name}.json`;
    const reporters = ["--reporter=default", "--reporter=json", `--outputFile.json=${file}`];
    return part(
      name,
      () => how("npx", ["vitest", "run", ...options, ...reporters, ...only]),
      vitestCounts(file),
    );
  };

/** `only`: files to which the part is limited. */
const parts: Record<PartName, RunPart> = {
  checks: (_, how) => part("checks", () => how("npm", ["run", "--silent", "check"]), oneTest),
  unit: vitestPart("unit", []),
  scheduler: vitestPart("scheduler", ["--config=vitest.lab.config.ts", "--project=scheduler"]),
  hosts: vitestPart("hosts", ["--config=vitest.lab.config.ts", "--project=!scheduler"]),
  browser: (only, how) =>
    part(
      "browser",
      () => how("npx", ["playwright", "test", "--config", "e2e/playwright.config.ts", ...only]),
      browserCounts,
    ),
};

function chosen(): Chosen {
  const folders = [
    "agent",
    "cli",
    "compiler",
    "components",
    "e2e",
    "features",
    "lab",
    "protocol",
    "released",
    "server",
  ];
  const files = folders.flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: "utf8" }).map((path) => join(folder, path)),
  );
  try {
    return chosenTests(process.argv.slice(2), files);
  } catch (error) {
    console.error(error instanceof Error ? error.message : error);
    process.exit(2);
  }
}

const toRun = chosen();

async function runParts(names: PartName[], how: Run): Promise<void> {
  for (const name of names) {
    const only = toRun[name];
    if (only) await parts[name](only, how);
  }
}

await rm(results, { recursive: true, force: true });
await mkdir(results, { recursive: true });
await installSystemPackages("test", (line) => console.log(line));
const missing = await missingForLab();
if (missing.length > 0) {
  console.error(
    `This machine cannot carry the lab, which most tests need:\n${missing.map((line) => `  - ${line}`).join("\n")}`,
  );
}

await part("build", () => run("npm", ["run", "--silent", "build"]), oneTest);
await runParts(["unit"], run);
// Tests on hosts often wait for the cluster. Work that only computes fills these gaps.
await Promise.all([runParts(["hosts", "browser"], run), runParts(["checks", "scheduler"], runWhenIdle)]);

for (const failure of failures) console.log(`failed: ${failure}`);
console.log(`\n${summary.join("\n")}`);
console.log(`${total.passed} passed, ${total.failed} failed, ${total.skipped} skipped`);
process.exit(total.failed === 0 ? 0 : 1);
