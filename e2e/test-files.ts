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

export const partNames = ["checks", "unit", "screens", "scheduler", "hosts", "browser"] as const;
export type PartName = (typeof partNames)[number];

export interface TestFile {
  path: string;
  part: Exclude<PartName, "checks">;
  /** No other lab may slow its hosts. */
  runsAlone: boolean;
  /** Browser tests with the same stand run in one process, on one console and lab. null: it has a lab of its own, or none. */
  stand: string | null;
}

function partOf(path: string): TestFile["part"] | null {
  if (path.endsWith(".screen.e2e.ts")) return "screens";
  if (path.endsWith(".e2e.ts")) return "browser";
  // It needs the hosts' Debian root, but no running host.
  if (path === "lab/cib-law/law.lab.test.ts") return "scheduler";
  if (Object.keys(hostTestTimeouts).some((kind) => path.endsWith(`.${kind}.test.ts`))) return "hosts";
  return /\.test\.tsx?$/.test(path) ? "unit" : null;
}

/** Reads the mark `// Runs alone: REASON.` and the option `standName`. null: the file is not a test. */
export function testFile(path: string, read: (path: string) => string): TestFile | null {
  const part = partOf(path);
  if (!part) return null;
  const text = read(path);
  const runsAlone = /^\/\/ Runs alone: \S/m.test(text);
  return { path, part, runsAlone, stand: runsAlone ? null : standOf(path, part, text) };
}

/** The files that use a default stand are two fixed halves, so that two processes can share the work. */
function standOf(path: string, part: TestFile["part"], text: string): string | null {
  if (part === "screens") return path < "e2e/m" ? "screens-1" : "screens-2";
  if (part !== "browser" || text.includes("openStand(")) return null;
  const half = path < "e2e/n" ? "pair-1" : "pair-2";
  return /\bstandName: "([\w-]+)"/.exec(text)?.[1] ?? (text.includes('"@/e2e/trio"') ? "trio" : half);
}

export const findTestFiles = (): TestFile[] =>
  testFolders
    .flatMap((folder) =>
      readdirSync(folder, { recursive: true, encoding: "utf8" }).map((path) => join(folder, path)),
    )
    .sort()
    .flatMap((path) => testFile(path, (file) => readFileSync(file, "utf8")) ?? []);
