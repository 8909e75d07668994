import { expect, it } from "vitest";
import { isBehind } from "@/features/storage/synced-folders/model/is-behind";
import { folderSettingsSchema } from "@/features/storage/synced-folders/protocol";

it.each([
  [32, undefined, true],
  [62, 60, false],
  [92, 60, true],
])("a lag of %s s with scans every %s s is too long: %s", (behindSeconds, scanSeconds, expected) => {
  const settings = folderSettingsSchema.parse({ directory: "/srv/web" });
  expect(isBehind({ node: "bravo", problem: null, behindSeconds, scanSeconds }, settings)).toBe(expected);
});
