import { expect, test } from "vitest";
import {
  parseInfo,
  parseNeededPatches,
  parsePackageNames,
  parseUpdates,
} from "@/agent/distribution/zypper-output";
import { recorded } from "@/agent/testing/files";

test("zypper lists updates with their old and new version", () => {
  expect(parseUpdates(recorded("distribution/zypper-updates.xml"))).toEqual([
    { name: "aa", from: "1-1", to: "3-1" },
    { name: "bad", from: "1-1", to: "2-1" },
    { name: "bb", from: "1:1-1", to: "1:2-1" },
  ]);
});

test("a security patch leads to its packages", () => {
  expect(parseNeededPatches(recorded("distribution/zypper-patches.xml"))).toEqual(["LAB-1"]);
  expect(parsePackageNames(recorded("distribution/zypper-dry-run.xml"))).toEqual(new Set(["aa"]));
});

test("a search finds installed and new packages", () => {
  expect(parsePackageNames(recorded("distribution/zypper-search.xml"))).toEqual(new Set(["aa", "new"]));
});

test("zypper names the version that it would install, and none for an unknown package", () => {
  const info = recorded("distribution/zypper-info.txt");
  expect(Object.fromEntries(parseInfo(info))).toEqual({ nginx: "1.22.1-1.160000", rsync: "3.5.0-1.160000" });
});
