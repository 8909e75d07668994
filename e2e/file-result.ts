import { appendFileSync } from "node:fs";
import { relative } from "node:path";
import { stripVTControlCharacters } from "node:util";

export interface FileResult {
  path: string;
  /** Imports, hooks and fixtures, also those that take a lab down. */
  setUpSeconds: number;
  testSeconds: number;
  passed: number;
  /** Names, each with the first words of its error. */
  failed: string[];
  skipped: string[];
}

/** Where the reporters of all jobs record, one line of JSON per test file. */
export const RESULTS_FILE = "test-results/files.jsonl";

const tenths = (seconds: number) => Math.round(seconds * 10) / 10;

export function record({ path, setUpSeconds, testSeconds, ...counts }: FileResult): void {
  const times = { setUpSeconds: tenths(setUpSeconds), testSeconds: tenths(testSeconds) };
  appendFileSync(RESULTS_FILE, `${JSON.stringify({ path: relative(".", path), ...times, ...counts })}\n`);
}

export const failureLine = (name: string, message = ""): string =>
  `${name}: ${stripVTControlCharacters(message).replace(/\s+/g, " ").trim().slice(0, 300)}`;

export const secondsOf = (file: FileResult): number => file.setUpSeconds + file.testSeconds;

/** The closing lines of a run, and whether it passed. `isStrict`: a skipped test fails it. */
export function summaryOf(files: readonly FileResult[], isStrict: boolean): { lines: string[]; ok: boolean } {
  const named = (kind: "failed" | "skipped") =>
    files.flatMap((file) => file[kind].map((test) => `${kind}: ${file.path} › ${test}`));
  const [failed, skipped] = [named("failed"), named("skipped")];
  const passed = files.reduce((sum, file) => sum + file.passed, 0);
  const columns = (...cells: (number | string)[]) => cells.map((cell) => `${cell}`.padStart(8)).join("");
  const slowest = files
    .toSorted((a, b) => secondsOf(b) - secondsOf(a))
    .slice(0, 10)
    .map((file) => `${columns(Math.round(file.setUpSeconds), Math.round(file.testSeconds))}  ${file.path}`);
  return {
    lines: [
      `${columns("set-up", "tests")}  seconds of the slowest files; ${RESULTS_FILE} has all`,
      ...slowest,
      ...skipped,
      ...failed,
      `${passed} passed, ${failed.length} failed, ${skipped.length} skipped`,
    ],
    ok: failed.length === 0 && !(isStrict && skipped.length > 0),
  };
}
