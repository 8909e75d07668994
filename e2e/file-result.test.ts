import { expect, it } from "vitest";
import { type FileResult, failureLine, summaryOf } from "@/e2e/file-result";

const file = (path: string, changes: Partial<FileResult>): FileResult => ({
  path,
  setUpSeconds: 1,
  testSeconds: 2,
  passed: 1,
  failed: [],
  skipped: [],
  ...changes,
});

it("names a skipped test, which fails only a strict run", () => {
  const files = [file("a.test.ts", { skipped: ["needs podman"] })];
  expect(summaryOf(files, false).lines).toContain("skipped: a.test.ts › needs podman");
  expect([summaryOf(files, false).ok, summaryOf(files, true).ok]).toEqual([true, false]);
});

it("lists the slowest files first, and ends with each failure in one line and the counts", () => {
  const failed = [failureLine("moves", "\u001b[31mnot within\n  5 s\u001b[0m")];
  const { lines, ok } = summaryOf(
    [file("a.test.ts", { failed }), file("b.test.ts", { setUpSeconds: 60 })],
    false,
  );
  expect(ok).toBe(false);
  expect(lines.slice(1)).toEqual([
    "      60       2  b.test.ts",
    "       1       2  a.test.ts",
    "failed: a.test.ts › moves: not within 5 s",
    "2 passed, 1 failed, 0 skipped",
  ]);
});
