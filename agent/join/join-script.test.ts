import { spawnSync } from "node:child_process";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";

/** Runs join.sh with stand-ins for its tools. The download fails, so nothing is installed. Returns the error output. */
async function runScript(hasJoined: boolean, env: Record<string, string> = {}): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "understudy-join-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  const tools = { id: "echo 0", curl: "exit 7", dpkg: "exit 1", "apt-get": "exit 1", systemctl: "exit 1" };
  for (const [name, body] of Object.entries(tools))
    await writeFile(join(folder, name), `#!/bin/sh\n${body}\n`, { mode: 0o755 });
  if (hasJoined) await writeFile(join(folder, "identity.json"), "{}");
  return spawnSync("sh", {
    input: (await readFile("agent/join.sh", "utf8")).replaceAll("/etc/understudy", folder),
    env: { ...process.env, PATH: `${folder}:${process.env.PATH}`, UNDERSTUDY_TOKEN: "token", ...env },
    encoding: "utf8",
  }).stderr;
}

it("refuses a joined server before it fetches the package", async () => {
  expect(await runScript(true)).toContain("has already joined");
});

it("fetches the package for a new server, and for one that joins again", async () => {
  expect(await runScript(false)).toContain("could not be fetched");
  expect(await runScript(true, { UNDERSTUDY_AGAIN: "1" })).toContain("could not be fetched");
});
