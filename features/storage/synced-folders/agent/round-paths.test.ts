import { expect, it } from "vitest";
import { roundPaths } from "@/features/storage/synced-folders/agent/round-paths";

it("names a directory in place of the changes below it", () => {
  expect(roundPaths(["a/b/c", "a", "ab/c"], [])).toEqual(["a", "ab/c"]);
});

it("names nothing in an excluded directory", () => {
  expect(roundPaths(["db/base/1", "x/debug.log", "page"], ["/db/", "*.log"])).toEqual(["page"]);
});

it("decodes names in UTF-8", () => {
  expect(roundPaths([Buffer.from("网站/a").toString("latin1")], [])).toEqual(["网站/a"]);
});

it.each(["caf\xe9", "*", "two\nlines", "..", ""])("compares the parent of the name %j", (name) => {
  expect(roundPaths([`d/${name}/f`], [])).toEqual(["d"]);
  expect(roundPaths([`${name}/f`], [])).toBeNull();
});

it("compares the whole folder if the paths do not fit into a command line", () => {
  expect(
    roundPaths(
      Array.from({ length: 1000 }, (_, i) => String(i).padEnd(200, "x")),
      [],
    ),
  ).toBeNull();
});
