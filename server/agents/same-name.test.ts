import { randomUUID } from "node:crypto";
import type { Socket } from "socket.io-client";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { PROTOCOL_VERSION } from "@/protocol/agent-protocol";
import type { HostReport } from "@/protocol/host-report";
import { sampleHost } from "@/server/clusters/sample-reports";
import { connect, type Identity, joinAs } from "@/server/testing/agent-under-test";
import { ConsoleUnderTest, eventually } from "@/server/testing/console-under-test";
import { joinedCluster } from "@/server/testing/joined-cluster";

const machine = (digit: string) => digit.repeat(32);

describe("servers with the same host name", { timeout: 60_000 }, () => {
  let tested: ConsoleUnderTest;
  let owner: string;
  let ca: string;
  let clusterId: string;
  /** The server that is the node alpha, whose agent is away. */
  let node: Identity;
  beforeAll(async () => {
    tested = await ConsoleUnderTest.start();
    owner = await eventually("signed in", () => tested.signIn().catch(() => null), 60);
    await tested.confirmAll();
    ca = tested.parts.authority.certificatePem;
    const made = await joinedCluster(tested, owner);
    clusterId = made.clusterId;
    node = made.identities[0] as Identity;
    const socket = await connect(tested.agentPort, ca, node);
    await socket.emitWithAck("report", report(machine("a")));
    socket.close();
  }, 120_000);
  afterAll(() => tested?.stop());

  const report = (machineId: string, changes: Partial<HostReport> = {}) => ({
    sequence: 1,
    view: null,
    host: { ...sampleHost(1), machineId, ...changes },
  });
  const join = async (hostname: string, machineId?: string) =>
    joinAs(tested.agentPort, ca, (await tested.joinSecret(owner)).secret, hostname, machineId);
  const servers = () => tested.parts.live.current.servers;
  const serverOfNode = () =>
    tested.parts.clusters.require(clusterId).definition.nodes.find(({ name }) => name === "alpha")?.serverId;

  it("are different ones: another machine does not take the place of a node whose agent is away", async () => {
    const other = await join("alpha", machine("b"));
    expect(other.serverId).not.toBe(node.serverId);
    // Neither does one of an older agent, which cannot say which machine it is.
    expect((await join("ALPHA")).serverId).not.toBe(node.serverId);
    const back = await connect(tested.agentPort, ca, node);
    back.close();
    expect(serverOfNode()).toBe(node.serverId);
    expect(servers()[node.serverId]?.label).toMatch(/^alpha \(.+\)$/);
    expect(new Set(Object.values(servers()).map(({ label }) => label)).size).toBeGreaterThan(2);
  });

  it("include a machine that joins again as the same server, unless its agent is connected", async () => {
    const again = await join("alpha", machine("a"));
    expect(again.serverId).toBe(node.serverId);
    await expect(connect(tested.agentPort, ca, node)).rejects.toThrow();
    const socket = await connect(tested.agentPort, ca, again);
    await expect(join("alpha", machine("a"))).rejects.toThrow("join.name-taken");
    socket.close();
    // Clones of one image share the id, and differ in their names.
    expect((await join("clone", machine("a"))).serverId).not.toBe(node.serverId);
  });

  it("gives a node another server only when a person says so, with the node's name", async () => {
    const next = await join("alpha", machine("c"));
    const { networks, name } = tested.parts.clusters.require(clusterId).definition;
    const addresses = networks.flatMap(({ interfaces }) =>
      interfaces.filter((each) => each.node === "alpha").map(({ address }) => address),
    );
    const adapter = (address: string, i: number): HostReport["interfaces"][number] => ({
      name: `new${i}`,
      mac: null,
      mtu: 1500,
      up: true,
      carrier: true,
      loopback: false,
      addresses: [{ family: "ipv4", address, prefix: 24, secondary: false, linkLocal: false }],
    });
    let told = report(machine("c"), { interfaces: [] });
    const socket: Socket = await connect(
      tested.agentPort,
      ca,
      next,
      { protocol: PROTOCOL_VERSION },
      (listening) => {
        listening.on("task", ({ id, type }, accept) => {
          accept({ accepted: true });
          const result = type === "host.report" ? told.host : {};
          listening.emit("task-end", { taskId: id, outcome: "succeeded", result });
        });
      },
    );
    const pulse = setInterval(() => socket.emit("pulse", { at: Date.now(), reportSequence: 1 }), 300);
    const replace = async (confirmName = "alpha") => {
      const id = randomUUID();
      const asked = { id, type: "node.replace-server", clusterId, node: "alpha", serverId: next.serverId };
      const refused = await tested.call("POST", "/api/v1/operations", owner, {
        ...asked,
        confirmName,
        reason: "broken",
      });
      if (refused.status >= 400) return refused.body.code;
      return eventually(
        "ended",
        async () => {
          const { body } = await tested.call("GET", `/api/v1/operations/${id}`, owner);
          return body.state === "failed" ? body.problem.code : body.state === "succeeded" && "succeeded";
        },
        30,
      );
    };
    try {
      expect(await replace("bravo")).toBe("name.not-confirmed");
      expect(await replace()).toBe("replace.other-addresses");
      const interfaces = addresses.map(adapter);
      const none = { corosyncConf: false, cib: false, name: null };
      told = report(machine("c"), { interfaces, existingCluster: none });
      // A machine without the cluster would start as a second alpha while the first may run.
      expect(await replace()).toBe("replace.not-known-down");
      told = report(machine("c"), { interfaces, existingCluster: { corosyncConf: true, cib: true, name } });
      expect(await replace()).toBe("succeeded");
    } finally {
      clearInterval(pulse);
      socket.close();
    }
    expect(serverOfNode()).toBe(next.serverId);
    const { definition } = tested.parts.clusters.require(clusterId);
    expect(definition.networks[0]?.interfaces.find((each) => each.node === "alpha")?.adapter).toBe("new0");
    expect(servers()[node.serverId]).toBeUndefined();
    const { body } = await tested.call("GET", "/api/v1/audit?action=node.replace-server", owner);
    expect(body.entries.length).toBeGreaterThan(0);
  });
});
