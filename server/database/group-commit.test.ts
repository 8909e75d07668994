import { expect, test } from "vitest";
import { GroupCommit, MAX_WAITING_ROWS } from "@/server/database/group-commit";

function table() {
  const writes: string[][] = [];
  const commits = new GroupCommit(async (rows: string[]) => {
    if (rows.includes("bad")) throw new Error("bad row");
    return writes.push(rows);
  });
  return { writes, commits };
}

test("rows that arrive during a write share the next one, in order", async () => {
  const { writes, commits } = table();
  expect(await Promise.all([["a"], ["b", "c"], ["d"]].map((rows) => commits.add(rows)))).toEqual([1, 2, 2]);
  expect(writes).toEqual([["a"], ["b", "c", "d"]]);
});

test("a bad row fails only its own caller", async () => {
  const { writes, commits } = table();
  const ends = await Promise.allSettled(["a", "b", "bad", "c"].map((row) => commits.add([row])));
  expect(ends.map(({ status }) => status)).toEqual(["fulfilled", "fulfilled", "rejected", "fulfilled"]);
  expect(writes.flat()).toEqual(["a", "b", "c"]);
});

test("past the limit rows are refused, until the waiting ones are written", async () => {
  const { commits } = table();
  const waiting = [commits.add(["a"]), commits.add(Array(MAX_WAITING_ROWS).fill("b"))];
  await expect(commits.add(["c"])).rejects.toThrow("too many rows");
  await Promise.all(waiting);
  expect(await commits.add(["c"])).toBe(3);
});
