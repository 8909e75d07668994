import { expect, it } from "vitest";
import { type Chosen, chosenTests, runsOf, shardOf } from "@/e2e/chosen-tests";
import { testFile } from "@/e2e/test-files";

const long = "// Long test: it takes minutes.\n";
const texts: Record<string, string> = {
  "agent/agent.lab.test.ts": "",
  "compiler/timing.test.ts": "",
  "e2e/timing.e2e.ts": long,
  "e2e/why.e2e.ts": "",
  "features/disks/agent/read.test.ts": "",
  "features/disks/disks.uml.test.ts": long,
  "features/disks-two/two.hosts.test.ts": `${long}// Runs alone: it measures time.\n`,
  "lab/found/tools.found.test.ts": long,
};
const all = Object.keys(texts);
const files = all.flatMap((path) => testFile(path, () => texts[path] ?? "") ?? []);
const choose = (words: string[], changed: string[] = []) => chosenTests(words, files, () => changed);
const shown = ({ checks, files }: Chosen) => [
  ...(checks ? ["checks"] : []),
  ...files.map(({ path }) => path),
];

it("runs everything but the long tests without a name", () => {
  expect(shown(choose([]))).toEqual(["checks", ...all.filter((path) => texts[path] === "")]);
});

it("runs every kind of test with the name all", () => {
  expect(shown(choose(["all"]))).toEqual(["checks", ...all]);
});

it("runs the files that a name matches, long ones too", () => {
  expect(shown(choose(["timing"]))).toEqual(["compiler/timing.test.ts", "e2e/timing.e2e.ts"]);
});

it("runs a whole part by its name, also beside one of its files", () => {
  expect(shown(choose(["browser", "why", "checks"]))).toEqual([
    "checks",
    "e2e/timing.e2e.ts",
    "e2e/why.e2e.ts",
  ]);
  expect(choose(["hosts"]).files).toHaveLength(4);
});

it("runs every test of a changed folder, and none of its neighbours", () => {
  expect(shown(choose(["changed", "main"], ["features/disks/ui/page.tsx", "README.md"]))).toEqual([
    "checks",
    "features/disks/agent/read.test.ts",
    "features/disks/disks.uml.test.ts",
  ]);
  expect(shown(choose(["changed", "main"], ["agent/main.ts"]))).toEqual([
    "checks",
    "agent/agent.lab.test.ts",
  ]);
});

it("counts each feature of storage as a folder of its own", () => {
  const nested = ["snapshots", "remote-site"].flatMap(
    (name) => testFile(`features/storage/${name}/agent/read.test.ts`, () => "") ?? [],
  );
  const chosen = chosenTests(["changed", "main"], nested, () => ["features/storage/snapshots/ui/page.tsx"]);
  expect(shown(chosen)).toEqual(["checks", "features/storage/snapshots/agent/read.test.ts"]);
});

it("refuses a name that nothing has, and changed without one revision", () => {
  expect(() => choose(["all", "wyh"])).toThrow("No test file is called wyh");
  expect(() => choose(["changed"])).toThrow("Name one Git revision");
  expect(() => choose(["changed", "main", "why"])).toThrow("Name one Git revision");
});

it.each([1, 2, 3, 20])("runs everything exactly once in %i shards", (count) => {
  const shards = Array.from({ length: count }, (_, at) => shardOf(choose(["all"]), `${at + 1}/${count}`));
  expect(shards.flatMap(shown).sort()).toEqual(["checks", ...all].sort());
  for (const shard of shards) expect(shard.files.length).toBeLessThanOrEqual(Math.ceil(all.length / count));
});

it.each(["0/2", "3/2", "1", "1/0", "a/b", ""])("refuses the shard %j", (shard) => {
  expect(() => shardOf(choose([]), shard)).toThrow("--shard needs K/N");
});

it("gives a file that needs the machine alone a run of its own", () => {
  expect(runsOf(choose(["hosts"]).files)).toEqual([
    ["agent/agent.lab.test.ts", "features/disks/disks.uml.test.ts", "lab/found/tools.found.test.ts"],
    ["features/disks-two/two.hosts.test.ts"],
  ]);
  expect(runsOf([])).toEqual([]);
});
