import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { debianCache } from "@/lab/debian-root";
import type { Lab } from "@/lab/lab";
import { openLab } from "@/lab/open-lab";
import { command, tryCommand } from "@/lab/run-command";
import { freePort } from "@/lab/stand/console-process";
import {
  buildPackage,
  firstPasswordIn,
  hasProgram,
  reachConsole,
  SERVICE_DATA,
  SERVICE_HOME,
} from "@/lab/stand/installed-console";
import { joinServers } from "@/lab/stand/join-servers";
import { defaultSuite } from "@/lab/suite";

const canRun = (await hasProgram("podman")) && (await hasProgram("micromamba"));
const slow = { timeoutMs: 600_000 };
/** Podman's defaults can be above the hard limits of the machine. */
const limits = ["--ulimit=nofile=4096:4096", "--ulimit=nproc=4096:4096"];

/** The base image is the lab's Debian root, so that no image registry is needed. */
describe.runIf(canRun)("the console's container", { timeout: 300_000 }, () => {
  let lab: Lab;
  let folder: string;
  let ports: { web: number; agents: number };
  let password: string;
  const engine = () => ["podman", `--root=${folder}/storage`, `--runroot=${folder}/run`];
  const podman = (...args: string[]) => command([...engine(), ...args], slow);
  const run = [
    "run",
    "--pull=never",
    "--network=host",
    "--read-only",
    ...limits,
    "--cap-drop=all",
    `--volume=data:${SERVICE_HOME}`,
  ];
  const start = async () => {
    const settings = { ADDRESS: lab.gateway, PORT: ports.web, AGENT_PORT: ports.agents };
    const env = Object.entries(settings).map(([name, value]) => `--env=UNDERSTUDY_${name}=${value}`);
    await podman(...run, ...env, "--detach", "--init", "--replace", "--name=console", "understudy");
    return reachConsole(lab.gateway, ports);
  };
  const agentReconnects = async () => {
    const client = await start();
    await client.signIn("admin", password);
    await client.waitForState(
      "the agent",
      90,
      ({ servers }) => Object.values(servers)[0]?.connection === "connected",
    );
  };

  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), "understudy-image-"));
    const { base } = await debianCache(await defaultSuite(), () => {});
    await command(["tar", "--create", `--file=${folder}/base.tar`, `--directory=${base}`, "."], slow);
    await podman("import", `${folder}/base.tar`, "localhost/debian");
    const offline = ["--pull=never", "--network=none", ...limits, "--build-arg=BASE=localhost/debian"];
    await podman(
      "build",
      ...offline,
      "--file=server/package/Containerfile",
      "--tag=understudy",
      dirname(await buildPackage()),
    );
    lab = await openLab({ name: `container-${process.pid}`, servers: 1, clusterPackages: false });
    ports = { web: await freePort(), agents: await freePort() };
  });
  afterAll(async () => {
    await lab?.down();
    await podman("rm", "--force", "--ignore", "console");
    await rm(folder, { recursive: true, force: true });
  });

  it("asks for the address under which servers reach it", async () => {
    const ended = await tryCommand([...engine(), ...run, "--rm", "understudy"], slow);
    expect(ended).toMatchObject({
      code: 78,
      stderr: expect.stringContaining("UNDERSTUDY_ADDRESS is not set"),
    });
  });

  it("keeps the first password out of its log, and a server joins", async () => {
    const client = await start();
    password = firstPasswordIn(await podman("exec", "console", "cat", `${SERVICE_DATA}/first-sign-in.txt`));
    const log = await podman("logs", "console");
    expect(log).toContain("The password is in");
    expect(log).not.toContain(password);
    await client.signIn("admin", password);
    await joinServers(client, lab.hosts);
  });

  it("refuses a second container on its volume", async () => {
    await expect(podman(...run, "--rm", "understudy", "backup", "/tmp/saved")).rejects.toThrow(
      "Another container uses this volume",
    );
  });

  it("is killed, and a new container continues with the volume", async () => {
    await podman("kill", "console");
    await agentReconnects();
  });

  it("is backed up, stops in order, and is restored", async () => {
    await podman("exec", "console", "understudy", "backup", `${SERVICE_HOME}/saved`);
    await podman("stop", "console");
    expect((await podman("wait", "console")).trim()).toBe("0");
    await podman(...run, "--rm", "understudy", "restore", `${SERVICE_HOME}/saved`, "--replace");
    await agentReconnects();
  });
});
