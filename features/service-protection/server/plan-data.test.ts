import { expect, it } from "vitest";
import { dataSize, dataWarnings, estimateLastCopy } from "@/features/service-protection/server/plan-data";

const GIB = 1024 ** 3;
const shop = {
  folder: "/srv/shop",
  isComplete: true,
  device: 1,
  seconds: 20,
  files: 2_000_000,
  bytes: 300 * GIB,
  busyBytes: 50 * GIB,
  freeBytes: 500 * GIB,
  outwardLinks: [],
};

it("a folder that was added by hand has a size", () => {
  expect(dataSize([], [shop.folder], [shop])).toEqual({
    bytes: shop.bytes,
    files: shop.files,
    unmeasured: [],
  });
});

it("a folder whose survey ran out of time has only a least size, and a warning", () => {
  const surveys = [{ ...shop, isComplete: false }];
  expect(dataSize([], [shop.folder], surveys)).toMatchObject({
    bytes: shop.bytes,
    unmeasured: [shop.folder],
  });
  expect(dataWarnings(surveys, "alpha", 0)).toMatchObject([{ code: "protection.not-surveyed" }]);
});

it("many files and a busy database need minutes for the last copy", () => {
  expect(estimateLastCopy([shop])).toBe(80 + 512);
});

it("the plan warns if the disk's file takes the room for the way back", () => {
  expect(dataWarnings([shop], "alpha", 0)).toEqual([]);
  expect(dataWarnings([shop], "alpha", 364 * GIB)).toMatchObject([{ code: "protection.no-room-to-return" }]);
});

it("a small file system needs room only for its own folders", () => {
  const small = { ...shop, folder: "/var/www", device: 2, bytes: GIB, freeBytes: 20 * GIB };
  expect(dataWarnings([{ ...shop, freeBytes: 2000 * GIB }, small], "alpha", 600 * GIB)).toEqual([]);
});
