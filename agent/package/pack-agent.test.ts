import { existsSync } from "node:fs";
import { readFile, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { listClusterFiles } from "@/agent/package/contents";
import { packAgent } from "@/agent/package/pack-agent";
import { temporaryFolder } from "@/agent/testing/files";
import { command } from "@/lab/run-command";
import { agentBuildSchema } from "@/protocol/agent-package";

describe.skipIf(!existsSync("/usr/bin/rpmbuild"))("the agent's RPM", { timeout: 120_000 }, () => {
  let folder: string;
  beforeEach(() => {
    folder = temporaryFolder();
  });
  afterEach(() => void vi.unstubAllEnvs());

  const file = (extension: string) => join(folder, `understudy-agent.${extension}`);
  const query = (...options: string[]) =>
    command(["rpm", "--dbpath", folder, "--query", "--package", ...options, file("rpm")]);
  async function pack(program: string) {
    await writeFile(file("cjs"), program);
    await packAgent(file("cjs"), "1.2.3-rc.1", folder);
    return agentBuildSchema.parse(JSON.parse(await readFile(file("json"), "utf8")));
  }

  it("has another release exactly when its contents differ", async () => {
    await pack("one");
    const first = await query();
    await pack("one");
    expect(await query()).toBe(first);
    await pack("another");
    expect(await query()).not.toBe(first);
  });

  it("requires every Perl module that its programs use, because EL packages them separately", async () => {
    await pack("");
    const used = (await listClusterFiles(file("cjs"), "rpm"))
      .map((entry) => ("content" in entry ? entry.content.toString() : ""))
      .flatMap((text) => text.match(/(?<=^use )[A-Z][\w:]+/gm) ?? [])
      .map((name) => `perl(${name})`);
    expect(used).toContain("perl(POSIX)");
    expect((await query("--requires")).split("\n")).toEqual(expect.arrayContaining(used));
  });

  it("of an earlier build does not outlive a build without rpmbuild", async () => {
    expect(await pack("one")).toHaveProperty("rpm");
    for (const name of ["dpkg-deb", "tar"]) await symlink(`/usr/bin/${name}`, join(folder, name));
    vi.stubEnv("PATH", folder);
    expect(await pack("another")).not.toHaveProperty("rpm");
    expect([existsSync(file("deb")), existsSync(file("rpm"))]).toEqual([true, false]);
  });
});
