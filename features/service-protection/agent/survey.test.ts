import { execFileSync } from "node:child_process";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, afterEach, beforeAll, expect, it, vi } from "vitest";
import { survey } from "@/features/service-protection/agent/survey";

let folder: string;
const sh = (script: string) => String(execFileSync("sh", ["-ec", script], { cwd: folder }));

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), "商店 survey-"));
  sh(`seq --format=文件%g 5000 | xargs touch; mkdir -p users/zoe; touch 'two\nlines'
    head --bytes=1M /dev/urandom >film; ln film again; truncate --size=1G sparse
    cd users/zoe; ln -s /mnt/big archive; ln -s ../../film inside; ln -s ../../../other beside; ln -s /etc/shop settings
    ln -s "/proc/self/root$PWD" roundabout`);
});
afterEach(() => vi.useRealTimers());
afterAll(() => rm(folder, { recursive: true, force: true }));

it("counts files and bytes as du does", async () => {
  expect(await survey({ folder, covered: ["/"] })).toMatchObject({
    isComplete: true,
    files: Number.parseInt(sh("du --summarize --inodes"), 10),
    bytes: Number.parseInt(sh("du --summarize --block-size=1"), 10),
    outwardLinks: [],
  });
});

it("finds the links that lead out, among thousands of files", async () => {
  const { outwardLinks } = await survey({ folder, covered: [folder, "/etc"] });
  expect(new Set(outwardLinks)).toEqual(
    new Set([
      { link: `${folder}/users/zoe/archive`, target: "/mnt/big" },
      { link: `${folder}/users/zoe/beside`, target: join(tmpdir(), "other") },
    ]),
  );
});

it("counts a file as busy for a minute after its change", async () => {
  expect((await survey({ folder, covered: [] })).busyBytes).toBeGreaterThanOrEqual(1024 ** 2);
  vi.useFakeTimers({ now: Date.now() + 61_000, toFake: ["Date"] });
  expect((await survey({ folder, covered: [] })).busyBytes).toBe(0);
});

it("says when its time ran out", async () => {
  expect((await survey({ folder: "/usr", covered: [] }, 0)).isComplete).toBe(false);
});
