import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { keptWhileSame } from "@/agent/host/kept";
import { temporaryFolder } from "@/agent/testing/files";

test("what a file decides is read again when the file changes, and after a minute", async () => {
  const folder = temporaryFolder({ status: "one" });
  const file = join(folder, "status");
  const read = vi.fn(async () => read.mock.calls.length);
  const get = keptWhileSame([file, join(folder, "missing")], read);
  expect([await get(), await get()]).toEqual([1, 1]);
  await writeFile(file, "another");
  expect([await get(), await get()]).toEqual([2, 2]);
  const now = performance.now();
  vi.spyOn(performance, "now").mockReturnValue(now + 61_000);
  expect([await get(), await get()]).toEqual([3, 3]);
  vi.restoreAllMocks();
});
