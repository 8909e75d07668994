import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

export const testFolders = [
  "agent",
  "bench",
  "cli",
  "common",
  "compiler",
  "components",
  "e2e",
  "features",
  "lab",
  "protocol",
  "released",
  "server",
];

/** The KIND of a file `NAME.KIND.test.ts` that needs real hosts, and the default timeout of its tests in ms. */
export const hostTestTimeouts = { lab: 120_000, hosts: 240_000, uml: 400_000, found: 900_000 };

export const partNames = ["checks", "unit", "scheduler", "hosts", "browser"] as const;
export type PartName = (typeof partNames)[number];

export interface TestFile {
  path: string;
  part: Exclude<PartName, "checks">;
  /** `npm test` without arguments leaves it out. */
  isLong: boolean;
  /** No other lab may slow its hosts. */
  runsAlone: boolean;
}

function partOf(path: string): TestFile["part"] | null {
  if (path.endsWith(".e2e.ts")) return "browser";
  // It needs the hosts' Debian root, but no running host.
  if (path === "lab/cib-law/law.lab.test.ts") return "scheduler";
  if (Object.keys(hostTestTimeouts).some((kind) => path.endsWith(`.${kind}.test.ts`))) return "hosts";
  return /\.test\.tsx?$/.test(path) ? "unit" : null;
}

/** Reads the marks `// Long test: REASON.` and `// Runs alone: REASON.` null: the file is not a test. */
export function testFile(path: string, read: (path: string) => string): TestFile | null {
  const part = partOf(path);
  if (!part) return null;
  const text = read(path);
  return {
    path,
    part,
    isLong: /^\/\/ Long test: \S/m.test(text),
    runsAlone: /^\/\/ Runs alone: \S/m.test(text),
  };
}

export const findTestFiles = (): TestFile[] =>
  testFolders
    .flatMap((folder) =>
      readdirSync(folder, { recursive: true, encoding: "utf8" }).map((path) => join(folder, path)),
    )
    .sort()
    .flatMap((path) => testFile(path, (file) => readFileSync(file, "utf8")) ?? []);

/**
 * Files that differ from a Git revision, including uncommitted and new ones. A moved file counts in both places.
 * @throws Error if Git does not know the revision
 */
export function filesChangedSince(revision: string, cwd = "."): string[] {
  const git = (...args: string[]) =>
    execFileSync("git", args, { cwd, encoding: "utf8", stdio: "pipe" }).split("\0").filter(Boolean);
  try {
    return [
      ...git("diff", "--name-only", "--no-renames", "-z", "--end-of-options", revision, "--"),
      ...git("ls-files", "--others", "--exclude-standard", "-z"),
    ];
  } catch (cause) {
    throw new Error(`Git cannot compare this folder with the revision ${revision}.`, { cause });
  }
}
