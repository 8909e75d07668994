import type { Changes } from "@/e2e/changed-files";
import { partNames, type TestFile } from "@/e2e/test-files";

export interface Chosen {
  /** Whether `npm run check` runs. */
  checks: boolean;
  files: TestFile[];
}

/** The only test on hosts that `npm test` runs without arguments. */
export const MAIN_JOURNEY = "features/service-protection/protection.e2e.ts";

/**
 * What `npm test -- WORD…` runs: `all`, `changed REV`, names of parts, or words from the paths of test files.
 * @throws Error for words that mean nothing
 */
export function chosenTests(
  words: readonly string[],
  files: readonly TestFile[],
  changesSince: (revision: string) => Changes,
): Chosen {
  if (words.length === 0)
    return chosenTests(["checks", "unit", "screens", MAIN_JOURNEY], files, changesSince);
  if (words[0] === "changed") {
    const [, revision, ...rest] = words;
    if (!revision || rest.length > 0) throw new Error("Name one Git revision: npm test -- changed main");
    return { checks: true, files: affectedBy(changesSince(revision), files) };
  }
  const unknown = words.find((word) => word !== "checks" && !files.some((file) => names(word, file)));
  if (unknown !== undefined)
    throw new Error(`No test file is called ${unknown}, and the parts are ${partNames.join(", ")}.`);
  return {
    checks: words.includes("checks") || words.includes("all"),
    files: files.filter((file) => words.some((word) => names(word, file))),
  };
}

function names(word: string, { part, path }: TestFile): boolean {
  if (word === "all") return true;
  return partNames.some((name) => name === word) ? part === word : path.includes(word);
}

/**
 * The tests that import a changed file, also through other files. Tests that run the built product import none of it, so the
 * folders of the changed files and of their direct importers count too.
 */
function affectedBy({ files: changed, importers }: Changes, tests: readonly TestFile[]): TestFile[] {
  const importersOf = (file: string) => importers.get(file) ?? [];
  const folders = new Set([...changed, ...changed.flatMap(importersOf)].map(folderOf));
  const reached = new Set(changed);
  for (const file of reached) for (const importer of importersOf(file)) reached.add(importer);
  return tests.filter(({ path }) => reached.has(path) || folders.has(folderOf(path)));
}

/** At most a feature's level, because its tests lie above its `agent/`, `server/` and `ui/`. */
function folderOf(path: string): string {
  const levels = path.startsWith("features/storage/") ? 3 : 2;
  return path.split("/").slice(0, -1).slice(0, levels).join("/");
}
