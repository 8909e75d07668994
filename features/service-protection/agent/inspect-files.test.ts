import { execFileSync } from "node:child_process";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { inspectFiles } from "@/features/service-protection/agent/inspect-files";

async function inspectAfter(script: string) {
  const folder = await mkdtemp(join(tmpdir(), "商店 files-"));
  onTestFinished(() => rm(folder, { recursive: true, force: true }));
  execFileSync("sh", ["-ec", script], { cwd: folder });
  return inspectFiles({ folder });
}

it.each([
  ["ordinary files pass", "mkdir -p a/b; touch 'a/x\nsecond line'; ln -s a link", [], []],
  ["pipes are refused once", "mkfifo a b", ["special-file"], []],
  ["a set-ID bit is named", "mkdir -m 2775 a", [], ["set-id"]],
  ["a hard link is named", "touch a; ln a b", [], ["hard-link"]],
])("%s", async (_, script, refusals, warnings) => {
  const coded = (codes: string[]) => codes.map((code) => ({ code: `protection.${code}` }));
  expect(await inspectAfter(script)).toMatchObject({ refusals: coded(refusals), warnings: coded(warnings) });
});

it("a folder that cannot be listed does not pass", async () => {
  await expect(inspectAfter('rmdir "$PWD"')).rejects.toThrow("find");
});
