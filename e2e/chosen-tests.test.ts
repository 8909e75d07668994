import { expect, it } from "vitest";
import { type Chosen, chosenTests, MAIN_JOURNEY } from "@/e2e/chosen-tests";
import { testFile } from "@/e2e/test-files";

const all = [
  "agent/agent.lab.test.ts",
  "compiler/timing.test.ts",
  "e2e/people.screen.e2e.ts",
  "e2e/timing.e2e.ts",
  "features/storage/disks/agent/read.test.ts",
  "features/storage/disks/disks.uml.test.ts",
  "features/storage/disks-two/two.hosts.test.ts",
  MAIN_JOURNEY,
];
const files = all.flatMap((path) => testFile(path, () => "") ?? []);
const importers = new Map([
  ["server/engine/run.ts", ["features/storage/disks-two/server/create.ts", "protocol/hub.ts"]],
  ["protocol/hub.ts", ["compiler/timing.ts", "features/storage/disks/ui/page.tsx"]],
  ["compiler/timing.ts", ["compiler/timing.test.ts", "protocol/hub.ts"]],
]);
const shown = ({ checks, files }: Chosen) => [
  ...(checks ? ["checks"] : []),
  ...files.map(({ path }) => path),
];
const choose = (words: string[], changed: string[] = []) =>
  shown(chosenTests(words, files, () => ({ files: changed, importers })));

it("runs the checks, what needs no hosts, and the main journey without a name", () => {
  expect(choose([])).toEqual(["checks", all[1], all[2], all[4], MAIN_JOURNEY]);
});

it("runs every kind of test with the name all", () => {
  expect(choose(["all"])).toEqual(["checks", ...all]);
});

it("runs the files that a name matches", () => {
  expect(choose(["timing"])).toEqual(["compiler/timing.test.ts", "e2e/timing.e2e.ts"]);
});

it("runs a whole part by its name, also beside one of its files", () => {
  expect(choose(["browser", "timing.e2e", "checks"])).toEqual(["checks", "e2e/timing.e2e.ts", MAIN_JOURNEY]);
});

it("runs every test of a changed folder, and none of its neighbours", () => {
  expect(choose(["changed", "main"], ["features/storage/disks/ui/page.tsx", "README.md"])).toEqual([
    "checks",
    "features/storage/disks/agent/read.test.ts",
    "features/storage/disks/disks.uml.test.ts",
  ]);
  expect(choose(["changed", "main"], ["agent/main.ts"])).toEqual(["checks", "agent/agent.lab.test.ts"]);
});

it("runs the tests that import a changed file through others, and those of the features that use it", () => {
  expect(choose(["changed", "main"], ["server/engine/run.ts"])).toEqual([
    "checks",
    "compiler/timing.test.ts",
    "features/storage/disks-two/two.hosts.test.ts",
  ]);
});

it("refuses a name that nothing has, and changed without one revision", () => {
  expect(() => choose(["all", "wyh"])).toThrow("No test file is called wyh");
  expect(() => choose(["changed"])).toThrow("Name one Git revision");
  expect(() => choose(["changed", "main", "why"])).toThrow("Name one Git revision");
});
