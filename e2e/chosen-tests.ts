import { partNames, type TestFile } from "@/e2e/test-files";

export interface Chosen {
  /** Whether `npm run check` runs. */
  checks: boolean;
  files: TestFile[];
}

/**
 * What `npm test -- WORD…` runs: `all`, `changed REV`, names of parts, or words from the paths of test files. Without any,
 * everything but the long tests.
 * @throws Error for words that mean nothing
 */
export function chosenTests(
  words: readonly string[],
  files: readonly TestFile[],
  changedSince: (revision: string) => string[],
): Chosen {
  if (words.length === 0) return { checks: true, files: files.filter(({ isLong }) => !isLong) };
  if (words[0] === "changed") {
    const [, revision, ...rest] = words;
    if (!revision || rest.length > 0) throw new Error("Name one Git revision: npm test -- changed main");
    const folders = new Set(changedSince(revision).map(folderOf));
    return { checks: true, files: files.filter(({ path }) => folders.has(folderOf(path))) };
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

/** At most a feature's level, because its tests lie above its `agent/`, `server/` and `ui/`. */
function folderOf(path: string): string {
  const levels = path.startsWith("features/storage/") ? 3 : 2;
  return path.split("/").slice(0, -1).slice(0, levels).join("/");
}

/**
 * Share `K/N` of the tests. Files are dealt in turn, kind by kind, so that the shards take about equally long. The first has
 * the checks.
 * @throws Error unless 1 ≤ K ≤ N
 */
export function shardOf({ checks, files }: Chosen, shard: string): Chosen {
  const [index = 0, count = 0] = /^(\d+)\/(\d+)$/.exec(shard)?.slice(1).map(Number) ?? [];
  if (index < 1 || index > count) throw new Error(`--shard needs K/N with K from 1 to N, not ${shard}.`);
  const dealt = partNames.flatMap((part) =>
    [true, false].flatMap((isLong) => files.filter((file) => file.part === part && file.isLong === isLong)),
  );
  return { checks: checks && index === 1, files: dealt.filter((_, at) => at % count === index - 1) };
}

/** The files of a part as runs of its test program, one after the other: those that share the machine, then each other. */
export function runsOf(files: readonly TestFile[]): string[][] {
  const together = files.filter(({ runsAlone }) => !runsAlone).map(({ path }) => path);
  const alone = files.filter(({ runsAlone }) => runsAlone).map(({ path }) => [path]);
  return [together, ...alone].filter((paths) => paths.length > 0);
}
