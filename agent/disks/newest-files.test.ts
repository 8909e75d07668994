import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { newestFilesIn } from "@/agent/disks/newest-files";
import { lastWriteOf } from "@/protocol/newest-files";

const folder = mkdtempSync(`${tmpdir()}/newest-`);
for (const [name, second] of Object.entries({ old: 100, "订单/new one": 200, "copies/newest": 300 })) {
  const file = join(folder, name);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, "");
  utimesSync(file, second, second);
}
afterAll(() => rmSync(folder, { recursive: true }));

it("lists the newest file first, and none of a skipped folder", async () => {
  expect((await newestFilesIn(folder, join(folder, "copies"))).lastChanged).toEqual([
    { path: "订单/new one", at: 200_000 },
    { path: "old", at: 100_000 },
  ]);
});

it("tells the last write only after a complete search (L3)", async () => {
  const files = await newestFilesIn(folder);
  expect([lastWriteOf(files), lastWriteOf({ ...files, isPartial: true })]).toEqual([300_000, null]);
});

it("does not take a folder that it cannot read for an empty one (L3)", async () => {
  expect((await newestFilesIn(join(folder, "gone"))).isPartial).toBe(true);
});
