import { spawnSync } from "node:child_process";
import { mkdir, mkdtemp, readdir, rm, utimes, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { lockFolder } from "@/lab/folder-lock";

let lock: string;

beforeEach(async () => {
  lock = join(await mkdtemp(join(tmpdir(), "understudy-lock-")), "making");
  await mkdir(join(lock, "result"), { recursive: true });
});
afterEach(() => rm(dirname(lock), { recursive: true }));

const age = () => utimes(lock, 0, 0);

it("takes over the lock of a process that died, and removes its work", async () => {
  await writeFile(join(lock, "pid"), String(spawnSync("true").pid));
  const release = await lockFolder(lock, 3);
  expect(await readdir(lock)).toEqual(["pid"]);
  await release();
  expect(await readdir(dirname(lock))).toEqual([]);
});

it("takes over an old lock that has lost its pid", async () => {
  await age();
  await lockFolder(lock, 3);
  expect(await readdir(lock)).toEqual(["pid"]);
});

it("waits for a new lock that has no pid yet", async () => {
  await expect(lockFolder(lock, 0.2)).rejects.toThrow("another process has held");
});

it("waits for a living owner, however old the lock is", async () => {
  await writeFile(join(lock, "pid"), String(process.pid));
  await age();
  await expect(lockFolder(lock, 0.2)).rejects.toThrow("another process has held");
});
