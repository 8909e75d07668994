import { readFile, truncate, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { temporaryFolder } from "@/agent/testing/files";
import {
  type BlockCopy,
  beginCopy,
  copyChangedBlocks,
} from "@/features/storage/snapshots/agent/copy-changed-blocks";
import { BLOCK, recordIn } from "@/features/storage/snapshots/agent/rollback-record";

const old = Buffer.alloc(3 * 1024 ** 2 + 512, "old data.");
const changed = Buffer.from(old)
  .fill("new", 100, 9000)
  .fill("new", 1024 ** 2, 1024 ** 2 + 9000)
  .fill("new", old.length - 10);
let copy: BlockCopy;

beforeEach(async () => {
  const folder = temporaryFolder();
  copy = { snapshot: "monday", source: join(folder, "snapshot"), target: join(folder, "device") };
  await writeFile(copy.source, Buffer.concat([old, Buffer.from("DRBD's metadata")]));
  await writeFile(copy.target, changed);
  // A slow disk: every read is followed by a checkpoint.
  let now = 0;
  vi.spyOn(performance, "now").mockImplementation(() => 1000 * now++);
});
afterEach(() => void vi.restoreAllMocks());

const record = async () => recordIn((await readFile(copy.target)).toString("utf8", 0, BLOCK));
async function attemptOneRead() {
  let reads = 0;
  await beginCopy(copy, old.length);
  return copyChangedBlocks(copy, async () => reads++ === 0);
}

it("attempts that are each too short add up, and restore the disk but not what lies behind it (L6)", async () => {
  expect([await attemptOneRead(), await attemptOneRead()]).toEqual([false, false]);
  expect(await record()).toEqual({ snapshot: "monday", done: BLOCK + 2 * 1024 ** 2, total: old.length });
  expect(await attemptOneRead()).toBe(true);
  expect((await readFile(copy.target)).equals(old)).toBe(true);
});

it("a rollback to another snapshot starts at the beginning, and ends the first", async () => {
  await attemptOneRead();
  await beginCopy({ ...copy, snapshot: "tuesday" }, old.length);
  expect(await record()).toMatchObject({ snapshot: "tuesday", done: BLOCK });
  await expect(copyChangedBlocks(copy, async () => true)).rejects.toThrow(/no longer records/);
});

it("a job that starts late leaves a whole disk alone", async () => {
  await expect(copyChangedBlocks(copy, async () => true)).rejects.toThrow(/no longer records/);
  expect((await readFile(copy.target)).equals(changed)).toBe(true);
});

it("a snapshot that cannot be read to its end leaves the disk marked", async () => {
  await beginCopy(copy, old.length);
  await truncate(copy.source, 2 * 1024 ** 2);
  await expect(copyChangedBlocks(copy, async () => true)).rejects.toThrow(/cannot be read/);
  expect(await record()).not.toBeNull();
});
