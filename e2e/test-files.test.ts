import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { filesChangedSince, findTestFiles } from "@/e2e/test-files";

it("finds the project's tests with their marks", () => {
  expect(findTestFiles()).toEqual(
    expect.arrayContaining([
      { path: "e2e/test-files.test.ts", part: "unit", isLong: false, runsAlone: false },
      { path: "e2e/screens.e2e.ts", part: "browser", isLong: true, runsAlone: false },
      { path: "lab/uml/lab.uml.test.ts", part: "hosts", isLong: true, runsAlone: false },
      { path: "lab/cib-law/law.lab.test.ts", part: "scheduler", isLong: false, runsAlone: false },
      { path: "released/update.uml.test.ts", part: "hosts", isLong: true, runsAlone: true },
    ]),
  );
});

it("has no unit test that replaces a module while it shares its modules with other files", () => {
  const sharing = findTestFiles().filter(({ path, part }) => part === "unit" && !path.includes(".mocks."));
  expect(sharing.filter(({ path }) => /^vi\.mock\(/m.test(readFileSync(path, "utf8")))).toEqual([]);
});

it("counts committed, edited, moved and new files as changed, and refuses an unknown revision", async () => {
  const cwd = await mkdtemp(join(tmpdir(), "changed-"));
  onTestFinished(() => rm(cwd, { recursive: true }));
  const identity = ["-c", "user.name=Test", "-c", "user.email=test@example.org"];
  const git = (...args: string[]) => execFileSync("git", [...identity, ...args], { cwd, stdio: "pipe" });
  git("init");
  for (const name of ["same", "edited", "old"]) await writeFile(join(cwd, name), name);
  git("add", ".");
  git("commit", "--message=First");
  git("mv", "old", "moved");
  git("commit", "--message=Second");
  for (const name of ["edited", "新"]) await writeFile(join(cwd, name), "more");
  expect(filesChangedSince("HEAD~", cwd)).toEqual(["edited", "moved", "old", "新"]);
  expect(() => filesChangedSince("same", cwd)).toThrow("with the revision same");
});
