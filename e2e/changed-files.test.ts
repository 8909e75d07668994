import { execFileSync } from "node:child_process";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { changesSince } from "@/e2e/changed-files";

it("counts committed, edited, moved and new files as changed, knows their importers, and refuses an unknown revision", async () => {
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
  await writeFile(join(cwd, "user.ts"), 'import "@/old"; await import("./lazy");');
  const { files, importers } = changesSince("HEAD~", cwd);
  expect(files).toEqual(["edited", "moved", "old", "user.ts", "新"]);
  expect(["old.ts", "lazy.tsx", "same"].map((file) => importers.get(file))).toEqual([
    ["user.ts"],
    ["user.ts"],
    undefined,
  ]);
  expect(() => changesSince("same", cwd)).toThrow("with the revision same");
});
