import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { paths } from "@/agent/paths";
import type { LabHost } from "@/lab/lab";
import { handOutAgent } from "@/lab/stand/hand-out-agent";
import { handOutNode } from "@/lab/stand/hand-out-node";
import { joinServer, joinServers } from "@/lab/stand/join-servers";
import { makeWebCluster, openStand, type Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";
import { giveOldPython, offerNewPython } from "@/lab/stand-ins/old-python";

const slow = { timeoutMs: 120_000 };

describe("servers like EL 8, with Python 3.6 and without a recent Node", { timeout: 400_000 }, () => {
  let stand: Stand;
  let alpha: LabHost;
  let bravo: LabHost;
  beforeAll(async () => {
    stand = await openStand({ name: `el8-${process.pid}`, servers: 2, suite: "el" });
    [alpha, bravo] = [stand.lab.host("alpha"), stand.lab.host("bravo")];
    for (const host of [alpha, bravo]) {
      await host.run(["systemctl", "stop", "firewalld"], slow);
      await host.run(["rpm", "--erase", "nodejs"], slow);
      await host.run(["find", "/etc/yum.repos.d", "-name", "*.repo", "-delete"]);
      await giveOldPython(stand.lab, host);
    }
    await offerNewPython(alpha);
  });
  afterAll(() => stand?.close());

  const createCluster = () => makeWebCluster(stand, { name: "webpair", hosts: ["alpha", "bravo"] });
  const programOf = async (argument: string) => {
    const pid = (await alpha.run(["pgrep", "--newest", "--full", `^/usr.* ${argument}`])).trim();
    return (await alpha.run(["readlink", `/proc/${pid}/exe`])).trim();
  };

  it("are refused unchanged while the console has no Node", async () => {
    await expect(joinServer(stand.client, alpha)).rejects.toThrow("understudy-node-downloads");
    expect(await alpha.run(["rpm", "--query", "--all", "understudy*"])).toBe("");
  });

  it("join with the console's Node", async () => {
    await handOutNode(stand.agentFolder);
    await joinServers(stand.client, [alpha, bravo]);
    expect(await programOf(paths.program)).toBe("/usr/lib/understudy/node/bin/node");
    await expect(alpha.run(["rpm", "--erase", "understudy-node"])).rejects.toThrow("is needed by");
  });

  it("become nodes only with a newer Python, which the join installs if it is offered", async () => {
    await expect(createCluster()).rejects.toThrow(/bravo.*Python/);
    await offerNewPython(bravo);
    await bravo.run(["dnf", "--assumeyes", "install", "python3.11"], slow);
    await stand.client.waitForState("both report Python", 60, ({ servers }) =>
      Object.values(servers).every(({ report }) => report?.python?.startsWith("3.11.")),
    );
    await createCluster();
  });

  it("run readers, resource and fence agents with it, and keep their default", async () => {
    expect(await alpha.run(["python3", "--version"])).toMatch(/^Python 3\.6\./);
    await expect(
      alpha.run(["python3", "-B", "/usr/lib/ocf/lib/understudy/database_main.py", "database", "meta-data"]),
    ).rejects.toThrow("SyntaxError");
    const agents = ["database", "farm", "cloud-address"].map((name) => `ocf:understudy:${name}`);
    for (const agent of [...agents, "stonith:fence_understudy_cloud"])
      expect(await alpha.run(["crm_resource", "--show-metadata", agent], slow)).toContain("<parameter ");
    for (const reader of [paths.corosyncReader, paths.pacemakerReader])
      expect(await until(reader, 60, () => programOf(reader))).toBe("/usr/bin/python3.11");
  });

  it("take an update of the agent", async () => {
    const { digest } = await handOutAgent(stand.agentFolder, (program) => `${program}\n// the next one\n`);
    const serverId = (await joinServers(stand.client, [alpha])).get("alpha") ?? "";
    await stand.client.operate({ type: "agents.update", serverIds: [serverId] }, { seconds: 300 });
    expect(await alpha.run(["sha256sum", paths.program])).toContain(digest);
  });

  it("keep their Node when the removal of all packages is refused", async () => {
    const resource = '<primitive id="Ask" class="ocf" provider="understudy" type="answer"/>';
    await alpha.run(["cibadmin", "--create", "--scope=resources", `--xml-text=${resource}`]);
    await until("the CIB is saved", 30, () => alpha.run(["grep", 'id="Ask"', `${paths.cib}/cib.xml`]));
    const packages = ["understudy-agent", "understudy-resource-agents", "understudy-node"];
    await expect(alpha.run(["rpm", "--erase", ...packages], slow)).rejects.toThrow("Evict this node");
    expect(await alpha.run([paths.node, "--version"])).toMatch(/^v24/);
  });
});
