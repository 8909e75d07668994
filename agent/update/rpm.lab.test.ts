import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { paths } from "@/agent/paths";
import { handOutAgent, handOutBuilt } from "@/lab/stand/hand-out-agent";
import { joinServer, joinServers } from "@/lab/stand/join-servers";
import { openStand, type Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";

const PACKAGE = "understudy-agent";
const RESOURCE_AGENTS = "understudy-resource-agents";
const MODULES = "/usr/lib/ocf/lib/understudy";
const DATABASE = "/usr/lib/ocf/resource.d/understudy/database";
const KEPT = `${paths.update}/installed.rpm`;
const CIB = `${paths.cib}/cib.xml`;
const slow = { timeoutMs: 120_000 };

/** A resource agent that works only with its own build's modules, and is nearly always about to import them. */
const OLD_RESOURCE_AGENT = `#!/usr/bin/python3 -IB
import sys, time
sys.path.insert(0, "${MODULES}")
time.sleep(0.5)
from understudy import OLD_BUILD
`;
const HOLD_LOCK =
  "import fcntl, signal, sys; f = open(sys.argv[1], 'w'); fcntl.lockf(f, fcntl.LOCK_EX); signal.pause()";

describe.each([
  { suite: "el", repositories: "/etc/yum.repos.d", cure: "dnf module" },
  { suite: "suse", repositories: "/etc/zypp/repos.d", cure: "zypper search" },
] as const)("a server of the $suite stand-in", { timeout: 400_000 }, ({ suite, repositories, cure }) => {
  let stand: Stand;
  let serverId: string;
  beforeAll(async () => {
    stand = await openStand({ name: `rpm-${process.pid}`, servers: 1, suite, clusterPackages: false });
  });
  afterAll(() => stand?.close());

  const host = () => stand.lab.host("alpha");
  const run = (...argv: string[]) => host().run(argv, slow);
  const installed = async () => (await run("sha256sum", paths.program)).slice(0, 64);
  const update = () =>
    stand.client.operate({ type: "agents.update", serverIds: [serverId] }, { seconds: 300 });

  async function withoutRepositories(work: () => Promise<unknown>): Promise<void> {
    await run("mv", repositories, "/root/repositories");
    await work().finally(() => run("mv", "--no-target-directory", "/root/repositories", repositories));
  }

  /** The console hears this agent, rpm knows it once and unchanged, and its file is kept. */
  async function expectAgent(digest: string): Promise<void> {
    await stand.client.waitForState("the agent reports", 60, ({ servers }) => {
      const server = servers[serverId];
      return server?.connection === "connected" && server.report?.agentDigest === digest;
    });
    expect(await run("rpm", "--verify", PACKAGE, RESOURCE_AGENTS)).toBe("");
    expect(await run("rpm", "--query", PACKAGE)).toBe(await run("rpm", "--query", "--package", KEPT));
    expect(await run("ls", paths.update)).not.toMatch(/going|back|new|old/);
  }

  it("is refused with the cure while no repository has Node", async () => {
    await withoutRepositories(() => expect(joinServer(stand.client, host())).rejects.toThrow(cure));
    await expect(run("rpm", "--query", PACKAGE)).rejects.toThrow("not installed");
  });

  it("joins and gets Node from its own repository, although another one is unavailable", async () => {
    await host().writeFile(
      `${repositories}/away.repo`,
      "[away]\nname=away\nenabled=1\ngpgcheck=0\nskip_if_unavailable=0\nbaseurl=file:///away\n",
    );
    serverId = (await joinServers(stand.client, [host()])).get("alpha") ?? "";
    await expectAgent(await installed());
  });

  it("is updated without any repository, and no action of a resource agent fails meanwhile", async () => {
    const { digest } = await handOutAgent(stand.agentFolder, (program) => `${program}\n// the next one\n`);
    await host().writeFile(`${MODULES}/understudy/__init__.py`, "OLD_BUILD = True\n");
    await host().writeFile(DATABASE, OLD_RESOURCE_AGENT, 0o755);
    await host().writeFile(
      "/root/actions",
      `while :; do ${DATABASE} meta-data >/dev/null; echo $? >>/root/codes; done`,
    );
    await run("systemd-run", "--unit=actions", "sh", "/root/actions");
    await withoutRepositories(update);
    const codes = await run("sort", "--unique", "/root/codes");
    await run("systemctl", "stop", "actions");
    expect(codes).toBe("0\n");
    await expectAgent(digest);
  });

  it("rolls back an agent that keeps crashing, also after a power cut during its installation", async () => {
    const before = await installed();
    const broken = await handOutAgent(stand.agentFolder, (program) => `process.exit(1);\n${program}`);
    await host().writeFile(`${DATABASE};6592a1b0`, "left by an interrupted rpm", 0o755);
    const outcome = update().catch((thrown: unknown) => thrown);
    await until("the new program is written", 120, async () => (await installed()) === broken.digest);
    await host().crash();
    await host().start();
    expect(await outcome).toMatchObject({ problem: { code: "agent.update-ends" } });
    await expectAgent(before);
    expect(await run("find", "/usr/lib/ocf", "-name", "*;*")).toBe("");
  });

  it("waits for another package manager's lock", async () => {
    await run("cp", KEPT, "/root/another.rpm");
    await handOutBuilt(stand.agentFolder);
    const lock = (await run("rpm", "--eval", "%{_rpmlock_path}")).trim();
    await run("systemd-run", "--unit=lock", "python3", "-c", HOLD_LOCK, lock);
    const release = async () => {
      await until("rpm finds the lock", 120, () => run("grep", "lock", `${paths.update}/log`));
      await run("systemctl", "stop", "lock");
    };
    await Promise.all([update(), release()]);
    await expectAgent(await installed());
  });

  it("installs a package that the new agent needs", async () => {
    const { digest } = await handOutAgent(stand.agentFolder, (program) => `${program}\n// a later one\n`);
    const node = (await run("rpm", "--query", "--whatprovides", "nodejs(engine)")).trim();
    await run("rpm", "--erase", "--nodeps", "--justdb", node);
    await update();
    await expectAgent(digest);
  });

  it("refuses an update without the file for its rollback, which joining again restores", async () => {
    await handOutBuilt(stand.agentFolder);
    for (const damage of [["truncate", "--size=-1000"], ["cp", "/root/another.rpm"], ["rm"]]) {
      await run(...damage, KEPT);
      await expect(update()).rejects.toMatchObject({ problem: { code: "agent.no-rollback" } });
    }
    await run("systemctl", "stop", PACKAGE);
    await stand.client.waitForState(
      "the agent is silent",
      60,
      ({ servers }) => servers[serverId]?.connection === "silent",
    );
    const { line } = await stand.client.call("createJoinToken");
    await withoutRepositories(() =>
      host().run(["env", "UNDERSTUDY_AGAIN=1", "sh"], { input: line, ...slow }),
    );
    await expectAgent(await installed());
  });

  it("keeps the resource agents that the cluster uses, in whichever order both packages are removed", async () => {
    await host().writeFile(CIB, '<primitive class="ocf" provider="understudy" type="nginx"/>');
    await expect(run("rpm", "--erase", RESOURCE_AGENTS, PACKAGE)).rejects.toThrow("Evict this node");
    await run(DATABASE, "meta-data");
    await run("rpm", "--upgrade", "--replacepkgs", "--replacefiles", KEPT);
    await run("/usr/lib/understudy/split-package");
    await expect(run("rpm", "--erase", PACKAGE, RESOURCE_AGENTS)).rejects.toThrow("Evict this node");
    await run(DATABASE, "meta-data");
  });
});
