import { appendFile, truncate } from "node:fs/promises";
import { expect, test, vi } from "vitest";
import { temporaryFolder } from "@/agent/testing/files";
import { newLinesOf, watchLog } from "@/agent/watch/grown-log";

const oldLog = () => `${temporaryFolder({ log: "a line from before\n" })}/log`;

test("only what is new is read, also after logrotate emptied the log", async () => {
  const file = oldLog();
  const newLines = newLinesOf(file);
  expect(await newLines()).toBe("");
  await appendFile(file, "first\nsecond\n");
  expect(await newLines()).toBe("first\nsecond\n");
  expect(await newLines()).toBe("");
  await truncate(file, 0);
  await appendFile(file, "third\n");
  expect(await newLines()).toBe("third\n");
});

test("of a log that grew by very much, the end is read", async () => {
  const file = oldLog();
  const newLines = newLinesOf(file);
  await newLines();
  await appendFile(file, `${"x".repeat(1_000_000)}\nend\n`);
  const read = await newLines();
  expect([read.length, read.endsWith("\nend\n")]).toEqual([65_536, true]);
});

test("a matching line is noticed", async () => {
  const file = oldLog();
  const changed = vi.fn();
  const stop = watchLog(file, /pacemaker-based/, changed);
  // Repeated, because the watch may start after the first line.
  await vi.waitFor(async () => {
    await appendFile(file, "pacemaker-based [98] (cib_perform_op) info: ++ /cib\n");
    expect(changed).toHaveBeenCalled();
  }, 10_000);
  stop();
});
