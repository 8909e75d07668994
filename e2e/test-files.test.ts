import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { findTestFiles } from "@/e2e/test-files";

it("finds the project's tests with their marks and stands", () => {
  expect(findTestFiles()).toEqual(
    expect.arrayContaining([
      { path: "e2e/test-files.test.ts", part: "unit", runsAlone: false, stand: null },
      { path: "e2e/people.screen.e2e.ts", part: "screens", runsAlone: false, stand: "screens-2" },
      { path: "e2e/screens.e2e.ts", part: "browser", runsAlone: false, stand: "pair-2" },
      { path: "e2e/data-guard.e2e.ts", part: "browser", runsAlone: false, stand: "data-guard" },
      { path: "lab/cib-law/law.lab.test.ts", part: "scheduler", runsAlone: false, stand: null },
      { path: "released/update.uml.test.ts", part: "hosts", runsAlone: true, stand: null },
    ]),
  );
});

it("has no unit test that replaces a module while it shares its modules with other files", () => {
  const sharing = findTestFiles().filter(({ path, part }) => part === "unit" && !path.includes(".mocks."));
  expect(sharing.filter(({ path }) => /^vi\.mock\(/m.test(readFileSync(path, "utf8")))).toEqual([]);
});
