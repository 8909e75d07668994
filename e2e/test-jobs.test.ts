import { setImmediate as turn } from "node:timers/promises";
import { expect, it } from "vitest";
import { testFile } from "@/e2e/test-files";
import { type Job, jobsOf, runInTurn, shardOf } from "@/e2e/test-jobs";

const texts: Record<string, string> = {
  "a.test.ts": "",
  "b.test.ts": "",
  "e2e/add.e2e.ts": "",
  "e2e/drift.e2e.ts": "",
  "long.uml.test.ts": "",
  "new.lab.test.ts": "",
  "timed.uml.test.ts": "// Runs alone: it measures time.\n",
};
const times = {
  checks: 10,
  unit: 100,
  "e2e/add.e2e.ts": 150,
  "e2e/drift.e2e.ts": 250,
  "long.uml.test.ts": 1000,
  "timed.uml.test.ts": 50,
};
const files = Object.entries(texts).flatMap(([path, text]) => testFile(path, () => text) ?? []);
const jobs = jobsOf({ checks: true, files }, times);
const namesOf = (some: Job[]) => some.map(({ name }) => name);

it("makes one job of each part without hosts, of each stand and of each other file, the longest first", () => {
  expect(jobs.map(({ name, seconds, paths }) => [name, seconds, paths.length])).toEqual([
    ["long.uml.test.ts", 1000, 1],
    ["pair-1", 400, 2],
    ["new.lab.test.ts", 300, 1],
    ["unit", 100, 2],
    ["timed.uml.test.ts", 50, 1],
    ["checks", 10, 0],
  ]);
});

it("deals shards by time, not by count", () => {
  expect(namesOf(shardOf(jobs, "1/2"))).toEqual(["long.uml.test.ts", "checks"]);
});

it.each([1, 2, 3, 20])("runs every job exactly once in %i shards", (count) => {
  const shards = Array.from({ length: count }, (_, at) => shardOf(jobs, `${at + 1}/${count}`));
  expect(namesOf(shards.flat()).sort()).toEqual(namesOf(jobs).sort());
});

it.each(["0/2", "3/2", "1", "1/0", "a/b", ""])("refuses the shard %j", (shard) => {
  expect(() => shardOf(jobs, shard)).toThrow("--shard needs K/N");
});

it("runs two jobs at a time, and none beside one that needs the machine alone", async () => {
  const beside = new Map<string, number>();
  let running = 0;
  await runInTurn(jobs, async ({ name }) => {
    running++;
    await turn();
    beside.set(name, --running);
  });
  expect([beside.size, Math.max(...beside.values()), beside.get("timed.uml.test.ts")]).toEqual([6, 1, 0]);
});
