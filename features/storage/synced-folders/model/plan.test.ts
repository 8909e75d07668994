import { expect, it } from "vitest";
import { isLarge } from "@/features/storage/synced-folders/model/plan";

it.each([
  ["half of the files", 50, 0, 100, 50, false],
  ["more than half, deleted and replaced", 30, 21, 100, 50, true],
  ["all three files of a configuration replaced", 0, 3, 3, 50, false],
  ["all three files deleted", 3, 0, 3, 50, true],
  ["the only file renamed", 1, 0, 1, 50, false],
  ["everything, in a folder that never asks", 100, 0, 100, 100, false],
])("asks or not about %s", (_, deleted, replaced, total, percent, asks) => {
  expect(isLarge({ deleted, replaced, total, bytes: 0 }, percent, true)).toBe(asks);
});
