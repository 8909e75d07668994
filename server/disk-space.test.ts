import { execFile } from "node:child_process";
import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { consoleWithOwner } from "@/server/identity/testing/console-with-people";
import { suiteFolder } from "@/server/start/testing/test-folders";
import { ConsoleUnderTest, eventually } from "@/server/testing/console-under-test";

const run = promisify(execFile);

/** On a small disk of its own, which only root can mount. */
describe.runIf(process.getuid?.() === 0)("a full disk", () => {
  const disk = suiteFolder();
  beforeAll(async () => {
    await run("mount", ["-t", "tmpfs", "-o", "size=200m,mode=0755", "tmpfs", disk]);
  });
  afterAll(() => run("umount", [disk]));
  const scene = consoleWithOwner(() => ConsoleUnderTest.start({ UNDERSTUDY_DATA: join(disk, "data") }));

  it("is named in /healthz and in the live state, until there is space again", async () => {
    const health = async () => (await scene.tested.call("GET", "/healthz", "")).body;
    const shown = async () => (await scene.read("state")).state.disk;
    expect(await health()).toMatchObject({ status: "ok", disk: "ok" });
    expect(await shown()).toBe("ok");
    const filler = join(disk, "filler");
    const { stdout } = await run("df", ["--output=avail", "-B1", disk]);
    await writeFile(filler, Buffer.alloc(Number(stdout.split("\n")[1]) - 32 * 1024 * 1024));
    await eventually("full", async () => (await health()).disk === "full", 20);
    expect(await health()).toMatchObject({ status: "degraded", database: "up" });
    expect(await shown()).toBe("full");
    await rm(filler);
    await eventually("space again", async () => (await health()).status === "ok", 20);
  }, 60_000);
});
