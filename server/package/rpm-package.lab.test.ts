import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { Lab } from "@/lab/lab";
import { openLab } from "@/lab/open-lab";
import type { ConsoleClient } from "@/lab/stand/console-client";
import { buildNodePackages } from "@/lab/stand/hand-out-node";
import {
  buildPackage,
  copyToHost,
  firstPasswordIn,
  hasProgram,
  installPackage,
  reachConsole,
  SERVICE_DATA,
} from "@/lab/stand/installed-console";
import { joinServers } from "@/lab/stand/join-servers";

const SETTINGS = "/etc/understudy/console.env";

describe.runIf(await hasProgram("micromamba"))("the console's RPM", { timeout: 400_000 }, () => {
  let lab: Lab;
  let file: string;
  let client: ConsoleClient;
  beforeAll(async () => {
    file = await buildPackage("rpm");
    lab = await openLab({ name: `rpm-${process.pid}`, servers: 1, suite: "el", clusterPackages: false });
  });
  afterAll(() => lab?.down());

  const host = () => lab.host("alpha");
  const run = (...argv: string[]) => host().run(argv, { timeoutMs: 180_000 });
  const reinstall = () => run("dnf", "reinstall", "--assumeyes", "/root/console.rpm");

  it("installs a service and its command line", async () => {
    await installPackage(lab, host(), file);
    await run("firewall-cmd", "--add-port=3000/tcp", "--add-port=3443/tcp");
    client = await reachConsole(host().addresses.public);
    await client.signIn("admin", firstPasswordIn(await run("cat", `${SERVICE_DATA}/first-sign-in.txt`)));
    expect(await run("understudy", "audit", "verify")).toMatch(/^whole: /);
    expect(await run("stat", "--format=%U %a", SETTINGS, SERVICE_DATA)).toMatch(/^root 600\nunderstudy /);
  });

  it("hands out agent and Node to its own machine, which has no repository", async () => {
    const folder = await buildNodePackages();
    const downloads = (await readdir(folder)).find((name) => name.endsWith(".rpm")) ?? "";
    await installPackage(lab, host(), join(folder, downloads));
    await run("mv", "/etc/yum.repos.d", "/root/repositories");
    await joinServers(client, [host()]);
    await run("mv", "--no-target-directory", "/root/repositories", "/etc/yum.repos.d");
    expect(await run("rpm", "--verify", "understudy", "understudy-node", "understudy-agent")).toBe("");
  });

  it("restarts with its settings and data when it is replaced", async () => {
    const pid = () => run("systemctl", "show", "--property=MainPID", "understudy");
    const before = await pid();
    await run("sed", "--in-place", "$a# changed", SETTINGS);
    await copyToHost(lab, file, host(), "/root/console.rpm");
    await reinstall();
    await reachConsole(host().addresses.public);
    expect(await pid()).not.toBe(before);
    expect(Object.keys((await client.state()).servers)).toHaveLength(1);
    expect(await run("cat", SETTINGS)).toContain("# changed");
  });

  it("does not start a disabled service", async () => {
    await run("systemctl", "disable", "--now", "understudy");
    await reinstall();
    await expect(run("systemctl", "is-active", "understudy")).rejects.toThrow("inactive");
  });

  it("stops when it is removed, and leaves its data and the agent", async () => {
    await run("systemctl", "enable", "--now", "understudy");
    await run("dnf", "remove", "--assumeyes", "understudy");
    expect((await host().exec(["pgrep", "--uid", "understudy"])).code).toBe(1);
    await expect(run("ls", "/usr/lib/understudy/console")).rejects.toThrow("No such file");
    await run("ls", `${SERVICE_DATA}/postgres`, `${SETTINGS}.rpmsave`);
    await run("systemctl", "is-active", "understudy-agent");
  });
});
