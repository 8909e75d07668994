import { randomUUID } from "node:crypto";
import { beforeAll, describe, expect, it } from "vitest";
import type { HostReport } from "@/protocol/host-report";
import { sampleHost } from "@/server/clusters/sample-reports";
import { sampleAdapter } from "@/server/clusters/testing/sample-adapter";
import { connect, type Identity, keepPulsing, succeeded, takeTasks } from "@/server/testing/agent-under-test";
import { eventually } from "@/server/testing/console-under-test";
import { consoleWithAgents } from "@/server/testing/console-with-agents";

const machine = (digit: string) => digit.repeat(32);

describe("servers with the same host name", { timeout: 60_000 }, () => {
  const scene = consoleWithAgents();
  const { asOwner, operate, joinServer, joinCluster, connectAgent } = scene;
  let clusterId: string;
  /** The server that is the node alpha, whose agent is away. */
  let node: Identity;
  beforeAll(async () => {
    const made = await joinCluster();
    clusterId = made.clusterId;
    node = made.identities[0] as Identity;
    const socket = await connect(scene.tested.agentPort, scene.tested.parts.authority.certificatePem, node);
    await socket.emitWithAck("report", report(machine("a")));
    socket.close();
  }, 120_000);

  const report = (machineId: string, changes: Partial<HostReport> = {}) => ({
    sequence: 1,
    view: null,
    host: { ...sampleHost(1), machineId, ...changes },
  });
  const servers = () => scene.tested.parts.live.current.servers;
  const serverOfNode = () =>
    scene.tested.parts.clusters.require(clusterId).definition.nodes.find(({ name }) => name === "alpha")
      ?.serverId;

  it("are different ones: another machine does not take the place of a node whose agent is away", async () => {
    const other = await joinServer("alpha", machine("b"));
    expect(other.serverId).not.toBe(node.serverId);
    // Neither does one of an older agent, which cannot say which machine it is.
    expect((await joinServer("ALPHA")).serverId).not.toBe(node.serverId);
    const back = await connectAgent(node);
    back.close();
    expect(serverOfNode()).toBe(node.serverId);
    expect(servers()[node.serverId]?.label).toMatch(/^alpha \(.+\)$/);
    expect(new Set(Object.values(servers()).map(({ label }) => label)).size).toBeGreaterThan(2);
  });

  it("include a machine that joins again as the same server, unless its agent is connected", async () => {
    const again = await joinServer("alpha", machine("a"));
    expect(again.serverId).toBe(node.serverId);
    await expect(connectAgent(node)).rejects.toThrow();
    const socket = await connectAgent(again);
    await expect(joinServer("alpha", machine("a"))).rejects.toThrow("join.name-taken");
    socket.close();
    // Clones of one image share the id, and differ in their names.
    expect((await joinServer("clone", machine("a"))).serverId).not.toBe(node.serverId);
  });

  it("gives a node another server only when a person says so, with the node's name", async () => {
    const next = await joinServer("alpha", machine("c"));
    const { networks, name } = scene.tested.parts.clusters.require(clusterId).definition;
    const interfaces = networks
      .flatMap((network) => network.interfaces.filter((each) => each.node === "alpha"))
      .map(({ address }, i) => sampleAdapter(`new${i}`, address));
    let told = report(machine("c"), { interfaces: [] });
    const socket = keepPulsing(await connectAgent(next));
    takeTasks(socket, ({ type }) => succeeded(type === "host.report" ? told.host : {}));
    const replace = async (confirmName = "alpha") => {
      const id = randomUUID();
      const asked = { id, type: "node.replace-server", clusterId, node: "alpha", serverId: next.serverId };
      const refused = await operate({ ...asked, confirmName, reason: "broken" });
      if (refused.status >= 400) return refused.body.code;
      return eventually(
        "ended",
        async () => {
          const { body } = await asOwner("GET", `operations/${id}`);
          return body.state === "failed" ? body.problem.code : body.state === "succeeded" && "succeeded";
        },
        30,
      );
    };
    expect(await replace("bravo")).toBe("name.not-confirmed");
    expect(await replace()).toBe("replace.other-addresses");
    const none = { corosyncConf: false, cib: false, name: null };
    told = report(machine("c"), { interfaces, existingCluster: none });
    // A machine without the cluster would start as a second alpha while the first may run.
    expect(await replace()).toBe("replace.not-known-down");
    told = report(machine("c"), { interfaces, existingCluster: { corosyncConf: true, cib: true, name } });
    expect(await replace()).toBe("succeeded");
    expect(serverOfNode()).toBe(next.serverId);
    const { definition } = scene.tested.parts.clusters.require(clusterId);
    expect(definition.networks[0]?.interfaces.find((each) => each.node === "alpha")?.adapter).toBe("new0");
    expect(servers()[node.serverId]).toBeUndefined();
    const { body } = await asOwner("GET", "audit?action=node.replace-server");
    expect(body.entries.length).toBeGreaterThan(0);
  });
});
