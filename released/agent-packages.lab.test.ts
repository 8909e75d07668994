import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { paths } from "@/agent/paths";
import { handOutAgent, handOutBuilt } from "@/lab/stand/hand-out-agent";
import { copyToHost } from "@/lab/stand/installed-console";
import { joinServers } from "@/lab/stand/join-servers";
import { openStand, type Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";
import { buildReleasedAgent } from "@/released/build-release";

const AGENT = "understudy-agent";
const RESOURCE_AGENTS = "understudy-resource-agents";
const CIB = `${paths.cib}/cib.xml`;
const TIMER = "understudy-job@take-snapshots.timer";
const FOLDERS = ["/usr/lib/understudy", "/usr/lib/ocf/lib/understudy", "/usr/lib/ocf/resource.d/understudy"];
const RECORDS = [`${paths.state}/folders/record`, `${paths.configuration}/ssh/key`];
const tools = {
  deb: {
    install: ["dpkg", "--install"],
    owners: ["dpkg", "--search"],
    verify: ["dpkg", "--verify"],
    remove: ["apt-get", "purge", "--yes", "--autoremove"],
  },
  rpm: {
    install: ["rpm", "--install"],
    owners: ["rpm", "--query", "--file"],
    verify: ["rpm", "--verify"],
    remove: ["dnf", "remove", "--assumeyes"],
  },
};
const slow = { timeoutMs: 120_000 };

describe.each([
  { commit: "e8d23b35", format: "deb", suite: "bookworm" },
  { commit: "19bdfd80", format: "rpm", suite: "el" },
] as const)("a server with the $format of $commit", { timeout: 400_000 }, ({ commit, format, suite }) => {
  const { install, owners, verify, remove } = tools[format];
  let stand: Stand;
  let source: string;
  let serverId: string;
  beforeAll(async () => {
    source = await mkdtemp(join(tmpdir(), "understudy-released-agent-"));
    const released = await buildReleasedAgent(source, commit);
    stand = await openStand({
      name: `split-${process.pid}`,
      servers: 1,
      suite,
      settings: { UNDERSTUDY_UPDATE_AGENTS: "off" },
    });
    const file = `${paths.update}/installed.${format}`;
    await run("mkdir", "--parents", paths.update);
    await copyToHost(stand.lab, join(released, `${AGENT}.${format}`), host(), file);
    await run(...install, file);
    const { line } = await stand.client.call("createJoinToken");
    const token = /UNDERSTUDY_TOKEN='?([^\s';]+)/.exec(line)?.[1];
    const address = `${stand.lab.gateway}:${stand.console.agentPort}`;
    await host().run([AGENT, "join", "--console", address], { input: token, ...slow });
    await run("systemctl", "enable", "--now", AGENT);
    serverId = await stand.client.waitForState(
      "the agent is connected",
      60,
      ({ servers }) => Object.values(servers).find(({ greeting }) => greeting)?.id,
    );
  });
  afterAll(async () => {
    await stand?.close();
    await rm(source, { recursive: true, force: true });
  });

  const host = () => stand.lab.host("alpha");
  const run = (...argv: string[]) => host().run(argv, slow);
  const update = () =>
    stand.client.operate({ type: "agents.update", serverIds: [serverId] }, { seconds: 300 });
  const files = async () =>
    (await run("find", ...FOLDERS, "-type", "f", "-exec", "sha256sum", "{}", "+")).split("\n").sort();

  async function expectPackages(layout: "whole" | "split"): Promise<void> {
    expect((await run(...owners, paths.program)).includes(RESOURCE_AGENTS)).toBe(layout === "split");
    expect(await run(...verify, AGENT, ...(layout === "split" ? [RESOURCE_AGENTS] : []))).toBe("");
  }

  async function expectRollback(): Promise<void> {
    const before = await files();
    await handOutAgent(stand.agentFolder, (program) => `process.exit(1);\n${program}`);
    await expect(update()).rejects.toMatchObject({ problem: { code: "agent.update-ends" } });
    expect(await files()).toEqual(before);
  }

  it("has every file back after a failed update", async () => {
    await expectRollback();
    await expectPackages("whole");
  });

  it("has two packages after one update", async () => {
    await handOutBuilt(stand.agentFolder);
    await update();
    await expectPackages("split");
  });

  it("has both back after another failed update", async () => {
    await expectRollback();
    await expectPackages("split");
  });

  it("keeps what the cluster needs when the console's agent is removed", async () => {
    await host().writeFile(CIB, '<primitive class="ocf" provider="understudy" type="database"/>');
    for (const file of RECORDS) await host().writeFile(file, "needed");
    await run(...remove, AGENT);
    await expect(run("systemctl", "is-active", AGENT)).rejects.toThrow("inactive");
    await expect(run(...remove, RESOURCE_AGENTS)).rejects.toThrow("Evict this node");
    expect(await run(...verify, RESOURCE_AGENTS)).toBe("");
    await run("/usr/lib/ocf/resource.d/understudy/database", "meta-data");
    await run(paths.node, paths.program, "--version");
    await run("systemctl", "is-active", TIMER);
    await run("ls", ...RECORDS);
    await run("/usr/lib/understudy/alert");
    await expect(run("ls", paths.alerts)).rejects.toThrow("No such file");
  });

  it("joins again over the remaining package", async () => {
    await handOutAgent(stand.agentFolder, (program) => `${program}\n// the next one\n`);
    await stand.client.waitForState(
      "the agent is silent",
      60,
      ({ servers }) => servers[serverId]?.connection === "silent",
    );
    const { line } = await stand.client.call("createJoinToken");
    await host().run(["env", "UNDERSTUDY_AGAIN=1", "sh"], { input: line, ...slow });
    await joinServers(stand.client, [host()]);
    await expectPackages("split");
  });

  it("keeps a package that was installed by hand until the next boot has split it", async () => {
    const file = `/root/agent.${format}`;
    await copyToHost(stand.lab, join(stand.agentFolder, `${AGENT}.${format}`), host(), file);
    await run(...(format === "deb" ? install : ["rpm", "--upgrade", "--replacepkgs"]), file);
    await expect(run(...remove, AGENT)).rejects.toThrow("split-package first");
    await host().crash();
    await host().start();
    await until("the split", 120, () => run("ls", `${paths.state}/package-split`));
    await expectPackages("split");
  });

  it("loses both packages once no cluster needs them", async () => {
    await run("rm", CIB);
    await run(...remove, RESOURCE_AGENTS, AGENT);
    const places = ["/usr/lib", "/usr/sbin", ...(format === "deb" ? ["/etc", "/var/lib"] : ["/etc/systemd"])];
    expect(await run("find", ...places, "-name", "*understudy*", "-not", "-name", "stamp-*")).toBe("");
  });
});
