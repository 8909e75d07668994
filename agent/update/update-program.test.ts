import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { readdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeEach, describe, expect, it } from "vitest";
import { temporaryFolder, writeFiles, writeScripts } from "@/agent/testing/files";
import { readOutcome } from "@/agent/update/read-outcome";

const ID = "00000000-0000-4000-8000-000000000001";
const DIGEST = "b".repeat(64);

/**
 * agent/package/update-agent with programs in place of dpkg and systemctl that keep what was done and do what the test says.
 * That the real ones do as expected is e2e/update-agents.e2e.ts.
 */
describe("the program that installs another agent", () => {
  let folder = "";
  let bin = "";
  const heard = () => join(folder, "heard");
  const going = (digest: string) => ({ going: `${ID} ${digest}\n` });
  beforeEach(() => {
    folder = temporaryFolder({ ...going(DIGEST), "new.deb": "new", "old.deb": "old", restarts: "0\n" });
    bin = join(folder, "bin");
    writeScripts(bin, {
      sleep: "exec /bin/sleep 0.01",
      "apt-get": `echo apt-get >>"${folder}/done"; exit 100`,
      "dpkg-query": "echo installed",
      systemctl: `[ "$1" = show ] && cat "${folder}/restarts" || echo "$1" >>"${folder}/done"`,
    });
    dpkg("");
  });

  /** Does this with the package in $3 as `$name`, after writing down that it was asked. */
  const dpkg = (act: string) =>
    writeScripts(bin, {
      dpkg: `name=$(basename "$3"); echo "dpkg $name" >>"${folder}/done"; echo "it said $name"\n${act}`,
    });
  const run = (seconds = "20") =>
    new Promise<number>((resolve) => {
      const env = { PATH: `${bin}:/usr/bin:/bin` } as unknown as NodeJS.ProcessEnv;
      const args = ["agent/package/update-agent", folder, heard(), seconds, join(folder, "bin/dpkg")];
      execFile("/bin/sh", args, { env }, (error) => resolve(Number(error?.code ?? 0)));
    });
  const done = async () => (await readFile(join(folder, "done"), "utf8")).trim().split("\n");
  const hears = (digest: string) => `[ "$name" = new.deb ] && echo ${digest} >"${folder}/heard"`;
  const left = async () =>
    (await readdir(folder)).filter((name) => !["bin", "done", "restarts", "heard"].includes(name));

  it("leaves the new one where the console heard it, and nothing to go back to", async () => {
    dpkg(`${hears(DIGEST)}; exit 0`);
    expect(await run()).toBe(0);
    expect(await done()).toEqual(["reset-failed", "dpkg new.deb", "start"]);
    expect(await readOutcome(folder, ID)).toEqual({ outcome: "updated", text: "it said new.deb" });
    expect(await left()).toEqual(["result"]);
  });

  it("goes back where another agent was heard than the one that was meant", async () => {
    dpkg(`${hears("c".repeat(64))}; exit 0`);
    expect(await run()).toBe(0);
    expect(await done()).toEqual([
      "reset-failed",
      "dpkg new.deb",
      "start",
      "dpkg old.deb",
      "reset-failed",
      "start",
    ]);
    expect(await readOutcome(folder, ID)).toMatchObject({ outcome: "unheard" });
    expect(await left()).toEqual(["result"]);
  });

  it("does not take what was heard before for the new one's word", async () => {
    await writeFile(heard(), DIGEST);
    expect(await run()).toBe(0);
    expect(await readOutcome(folder, ID)).toMatchObject({ outcome: "unheard" });
  });

  it("goes back soon where the new one ends again and again", async () => {
    await writeFile(join(folder, "restarts"), "5\n");
    expect(await run("100000")).toBe(0);
    expect(await readOutcome(folder, ID)).toMatchObject({ outcome: "ends" });
  });

  it("goes back where dpkg refuses the new one, and keeps what dpkg said of it", async () => {
    dpkg('[ "$name" = old.deb ]');
    expect(await run()).toBe(0);
    expect(await readOutcome(folder, ID)).toEqual({ outcome: "not-installed", text: "it said new.deb" });
    expect(await done()).toContain("dpkg old.deb");
  });

  it("has what it needs besides installed, where dpkg lacks it; another program than was meant does not count", async () => {
    dpkg('[ "$name" = old.deb ]');
    const installed = createHash("sha256")
      .update(await readFile(join(bin, "dpkg")))
      .digest("hex");
    writeScripts(bin, {
      "apt-get": `echo "apt-get $@" >>"${folder}/done"; cat "${folder}/going" | cut -d" " -f2 >"${heard()}"`,
    });
    writeFiles(folder, going(installed));
    expect(await run()).toBe(0);
    expect(await readOutcome(folder, ID)).toMatchObject({ outcome: "updated" });
    expect((await done())[2]).toMatch(/^apt-get .*--no-remove .*install$/);
    writeFiles(folder, going(DIGEST));
    expect(await run()).toBe(0);
    expect(await readOutcome(folder, ID)).toMatchObject({ outcome: "not-installed" });
  });

  it("waits for another package manager's lock", async () => {
    dpkg(`[ -e "${folder}/locked" ] || { touch "${folder}/locked"; exit 2; }; ${hears(DIGEST)}; exit 0`);
    expect(await run()).toBe(0);
    expect(await done()).toEqual(["reset-failed", "dpkg new.deb", "dpkg new.deb", "start"]);
    expect(await readOutcome(folder, ID)).toMatchObject({ outcome: "updated" });
  });

  it("is not over until one of the two is there: run again it goes on where it was, the way back first", async () => {
    dpkg("exit 1");
    expect(await run()).toBe(1);
    expect(await readOutcome(folder, ID)).toMatchObject({ outcome: "going" });
    await rm(join(folder, "done"));
    dpkg("exit 0");
    expect(await run()).toBe(0);
    expect(await done()).toEqual(["dpkg old.deb", "reset-failed", "start"]);
    expect(await readOutcome(folder, ID)).toMatchObject({ outcome: "not-installed" });
  });

  it("does nothing once it is over, and says nothing of another update", async () => {
    dpkg(`${hears(DIGEST)}; exit 0`);
    await run();
    await rm(join(folder, "done"));
    expect(await run()).toBe(0);
    await expect(done()).rejects.toThrow();
    expect(await readOutcome(folder, "00000000-0000-4000-8000-000000000002")).toEqual({
      outcome: "none",
      text: "",
    });
  });
});
