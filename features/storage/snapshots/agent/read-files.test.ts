import { randomBytes } from "node:crypto";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { basename } from "node:path";
import { afterAll, expect, it } from "vitest";
import { listFiles, readChunk } from "@/features/storage/snapshots/agent/read-files";
import { fileNameOf } from "@/features/storage/snapshots/model/file-name";
import { CHUNK_BYTES, ENTRIES_MAX, snapshotFileTasks } from "@/features/storage/snapshots/protocol-files";

// Every Linux has a writable mount point here.
const MOUNT = "/dev/shm";
const folder = mkdtempSync(`${MOUNT}/snapshot-`);
const top = `/${basename(folder)}`;
afterAll(() => rmSync(folder, { recursive: true }));

function makeFolder(name: string): string {
  mkdirSync(`${folder}/${name}`);
  return `${folder}/${name}`;
}
const read = async (path: string, offset = 0) =>
  Buffer.from((await readChunk(MOUNT, path, offset)).base64, "base64");

it("files are listed and read whatever their names are", async () => {
  const names = ["-rf", "0", "100% a\nb", "订单 2026.xlsx"];
  const place = makeFolder("names");
  for (const name of names) writeFileSync(`${place}/${name}`, name);
  writeFileSync(Buffer.concat([Buffer.from(`${place}/`), Buffer.from([0xb1, 0xa8, 0xb1, 0xed])]), "报表");
  const { entries } = snapshotFileTasks["snapshot.list-files"].result.parse(
    await listFiles(MOUNT, `${top}/names`, ""),
  );
  expect(entries.map(({ path }) => fileNameOf(path)).sort()).toEqual([...names, "报表"].sort());
  for (const { path } of entries) expect(`${await read(path)}`).toBe(fileNameOf(path));
});

it("a file comes whole in chunks, and an empty one is empty", async () => {
  const bytes = randomBytes(CHUNK_BYTES + 5);
  writeFileSync(`${folder}/large`, bytes);
  writeFileSync(`${folder}/empty`, "");
  const chunks = [await read(`${top}/large`), await read(`${top}/large`, CHUNK_BYTES)];
  expect(Buffer.concat(chunks).equals(bytes)).toBe(true);
  expect(await readChunk(MOUNT, `${top}/empty`, 0)).toEqual({ size: 0, base64: "" });
});

it("a large folder is cut, and a search in any case finds the rest", async () => {
  const place = makeFolder("many");
  for (let number = 0; number < ENTRIES_MAX; number++) writeFileSync(`${place}/A${number}`, "");
  writeFileSync(`${place}/Zebra`, "");
  const all = await listFiles(MOUNT, `${top}/many`, "");
  expect([all.entries.length, all.count]).toEqual([ENTRIES_MAX, ENTRIES_MAX + 1]);
  expect((await listFiles(MOUNT, `${top}/many`, "zEB")).entries).toMatchObject([
    { path: `${top}/many/Zebra` },
  ]);
});

it("no link is followed, to a file or to a folder", async () => {
  writeFileSync(`${makeFolder("real")}/file`, "text");
  symlinkSync(`${folder}/real`, `${folder}/linked`);
  symlinkSync(`${folder}/real/file`, `${folder}/link`);
  for (const path of ["/link", "/linked/file", "/real", "/missing"])
    await expect(read(top + path)).rejects.toThrow(/no such file/);
  await expect(listFiles(MOUNT, `${top}/linked`, "")).rejects.toThrow(/no such file/);
  expect((await listFiles(MOUNT, top, "link")).entries.map(({ kind }) => kind)).toEqual(["other", "other"]);
});

it("the folder that an unmounted snapshot leaves is not read", async () => {
  await expect(listFiles(folder, "", "")).rejects.toThrow(/not mounted/);
});

it.each(["/..", "/a/../b", "/%2E%2E", "/.%2E", "/a%2Fb", "/a%2fb", "/a%00", "a", "/a\n"])(
  "the path %j is refused",
  (path) => {
    const input = { resource: "Files", snapshot: "data-1", offset: 0, path };
    expect(snapshotFileTasks["snapshot.read-file"].input.safeParse(input).success).toBe(false);
  },
);
