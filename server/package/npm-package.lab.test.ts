import { chmod, mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { openLab } from "@/lab/open-lab";
import { command } from "@/lab/run-command";
import { ConsoleClient } from "@/lab/stand/console-client";
import { joinServers } from "@/lab/stand/join-servers";
import { startCommand } from "@/lab/stand/started-command";
import { processUsing } from "@/server/start/data-directory";

const slow = { timeoutMs: 1_200_000 };

async function packed(folder: string): Promise<string> {
  await command(["npm", "pack", "--silent", "--pack-destination", folder], slow);
  return `./${(await readdir(folder))[0]}`;
}

/** Needs the npm registry. The git URL installs the last commit, without uncommitted changes. */
describe("npx understudy serve in an empty folder", { timeout: 1_500_000 }, () => {
  it.each([
    ["the packed package", packed],
    ["a git URL", async () => `git+file://${process.cwd()}`],
  ])("starts the console from %s, and a server joins", async (_, source) => {
    const folder = await mkdtemp(join(tmpdir(), "understudy-npm-"));
    onTestFinished(() => rm(folder, { recursive: true, force: true }));
    await chmod(folder, 0o711); // Postgres runs as another user and needs to enter it.
    const data = join(folder, "data");
    const there = ["env", `--chdir=${folder}`, `UNDERSTUDY_DATA=${data}`];
    await command([...there, "npm", "install", "--no-audit", "--no-fund", await source(folder)], slow);

    const lab = await openLab({ name: `npm-${process.pid}`, servers: 1, clusterPackages: false });
    onTestFinished(() => lab.down());
    // --no: never a package of this name from the registry.
    const understudy = ["npx", "--no", "understudy"];
    const started = await startCommand([...understudy, "serve"], folder, {
      UNDERSTUDY_DATA: data,
      UNDERSTUDY_ADDRESS: lab.gateway,
    });
    onTestFinished(started.stop);
    const client = new ConsoleClient(started.url);
    await client.signIn("admin", /user admin, password (\S+)/.exec(started.output())?.[1] ?? "");
    expect([...(await joinServers(client, lab.hosts)).keys()]).toEqual(["alpha"]);
    const dashboard = await fetch(started.url, { headers: { cookie: client.cookie }, redirect: "manual" });
    expect(dashboard.status).toBe(200);
    expect(await command([...there, ...understudy, "backup", "saved"], slow)).toContain("Backup written");

    await started.stop();
    expect(await processUsing(data)).toBeNull();
  });
});
