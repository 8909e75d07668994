import { randomUUID } from "node:crypto";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { ownerAndOther, printEngineLogs, waitArmed } from "@/features/watchdog-fencing/testing/node-facts";
import { changeDefinition } from "@/lab/stand/cluster-commands";
import { addConsoleMachine, bootIdOf } from "@/lab/stand/console-machine";
import { diskNodes, diskTiming } from "@/lab/stand/disk-cluster";
import { joinServers } from "@/lab/stand/join-servers";
import { nginxPid } from "@/lab/stand/nginx";
import { makeCluster, openStand, type Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";
import { groupAddress, webGroup } from "@/lab/stand/web-cluster";
import { fetchPage } from "@/lab/stand/web-page";

const LONG = { seconds: 400 };

describe("watchdog fencing of a new pair", { timeout: 600_000 }, () => {
  let stand: Stand;
  let clusterId: string;
  let witnessId: string;
  const host = (name: string) => stand.lab.host(name);
  const enable = () => ({ type: "watchdog-fencing.enable", clusterId }) as const;

  async function crashConsoleAt(step: string): Promise<void> {
    const id = randomUUID();
    await stand.client.call("requestOperation", { body: { id, ...enable() } });
    const reached = await until(step, 300, async () => {
      const operation = await stand.client.call("getOperation", { params: { id } });
      return (
        (operation.state === "failed" || operation.steps.some(({ title }) => title.code === step)) &&
        operation
      );
    });
    expect(reached.state, JSON.stringify(reached)).toBe("running");
    await stand.console.stop("SIGKILL");
    await stand.console.start();
    await stand.client.waitForState(
      "all agents are back",
      120,
      ({ servers, clusters }) =>
        Object.values(servers).every(({ connection }) => connection === "connected") &&
        diskNodes.every((node) => clusters[clusterId]?.nodes[node]?.agent === "connected"),
    );
  }

  beforeAll(async () => {
    stand = await openStand({
      name: `again-${process.pid}`,
      servers: 2,
      kernel: "uml",
      memoryMiB: 1024,
      checksServices: true,
    });
    witnessId = (await joinServers(stand.client, [await addConsoleMachine(stand.lab)])).get("charlie") ?? "";
    const plan = { name: "pair", hosts: diskNodes, timing: diskTiming, isUnfenced: true };
    clusterId = (await makeCluster(stand, plan)).id;
  }, 600_000);
  afterEach(async ({ task }) => {
    if (task.result?.state === "fail") await printEngineLogs(stand.lab.hosts);
  });
  afterAll(() => stand?.close());

  it("does not end a maintenance that other tools have begun", async () => {
    const maintenance = (option: string) =>
      host("alpha").run(["crm_attribute", "--name=maintenance-mode", option]);
    await maintenance("--update=true");
    await expect(stand.client.operate(enable(), LONG)).rejects.toMatchObject({
      problem: { code: "cluster.drifted" },
    });
    await maintenance("--delete");
  });

  it("is repeated after the console crashed while the witness connected, and while all nodes stopped", async () => {
    await crashConsoleAt("step.witness-connect");
    await crashConsoleAt("step.stop-engine");
    await stand.client.operate(enable(), LONG);
    await waitArmed(stand, clusterId);
  });

  it("survives a drill that crashes the owner, also after a change of the witness", async () => {
    const { client, lab } = stand;
    await client.operate({ type: "group.create", clusterId, group: webGroup(groupAddress(lab)) });
    await until("the page is served", 60, () => fetchPage(groupAddress(lab)));

    const witness = { serverId: witnessId, address: host("charlie").addresses.public, timeoutMs: 1900 };
    await changeDefinition(client, clusterId, [{ type: "set-witness", witness }], LONG);
    await waitArmed(stand, clusterId);
    const address = groupAddress(stand.lab);
    const [node, other] = await ownerAndOther(address);
    const [crashed, kept] = await Promise.all([node, other].map(host).map(bootIdOf));
    const probes = [{ group: "Web", address, port: 80 }];
    const done = await stand.client.operate(
      {
        type: "drill.run",
        clusterId,
        confirmName: node,
        plan: { failure: { kind: "node-crash", node }, probes, promisedMs: 90_000 },
      },
      LONG,
    );
    expect(done.steps.filter(({ state }) => state !== "succeeded")).toEqual([]);
    expect(await bootIdOf(host(node))).not.toBe(crashed);
    expect(await bootIdOf(host(other))).toBe(kept);
  });

  it("is repeated while a service runs on, also if a node was left stopped", async () => {
    const { client } = stand;
    await client.operate(
      { type: "watchdog-fencing.disable", clusterId, confirmNoFencing: "pair", reason: "test" },
      LONG,
    );
    const webServers = () => Promise.all(diskNodes.map((node) => nginxPid(host(node))));
    const running = await webServers();
    await crashConsoleAt("step.find-again");
    await host("bravo").run(["systemctl", "stop", "corosync"], { timeoutMs: 60_000 });
    await client.waitForState("the maintenance and the stop are seen", 60, ({ clusters }) => {
      const found = clusters[clusterId];
      return found?.drift && found.seenBy === "alpha" && found.nodes.bravo?.state === "down";
    });
    await client.operate(enable(), LONG);
    await waitArmed(stand, clusterId);
    expect(await host("alpha").run(["cibadmin", "--query"])).not.toContain("maintenance-mode");
    expect(await webServers()).toEqual(running);
  });
});
