import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { consolePrograms } from "@/server/build/bundles";

test("the packages contain every program of the console", () => {
  const { files } = JSON.parse(readFileSync("package.json", "utf8"));
  expect(files).toEqual(
    expect.arrayContaining(Object.keys(consolePrograms).map((name) => `dist/${name}.mjs`)),
  );
});
