// Runs alone: three such hosts starve beside another lab.

import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import {
  isSbdActive,
  ownerAndOther,
  printEngineLogs,
  waitArmed,
  watchdogFilesOf,
} from "@/features/watchdog-fencing/testing/node-facts";
import { addNode, evictNode } from "@/lab/stand/cluster-commands";
import { addConsoleMachine, bootIdOf } from "@/lab/stand/console-machine";
import { diskNodes, diskTiming, waitSettled } from "@/lab/stand/disk-cluster";
import { joinServer, joinServers } from "@/lab/stand/join-servers";
import { startAsNewMachine } from "@/lab/stand/new-machine";
import { makeWebCluster, openStand, type Stand } from "@/lab/stand/stand";
import { servedBy } from "@/lab/stand/web-page";
import { SwitchControl } from "@/lab/switch-control";

const LONG = { seconds: 480 };

describe("watchdog fencing behind a power switch", { timeout: 600_000 }, () => {
  let stand: Stand;
  let clusterId: string;
  let address: string;
  const host = (name: string) => stand.lab.host(name);
  const boots = () => Promise.all(diskNodes.map(host).map(bootIdOf));
  const isArmed = () => waitArmed(stand, clusterId);

  beforeAll(async () => {
    stand = await openStand({ name: `dog-${process.pid}`, servers: 2, kernel: "uml", memoryMiB: 1024 });
    await joinServers(stand.client, [await addConsoleMachine(stand.lab)]);
    ({ id: clusterId, address } = await makeWebCluster(stand, {
      name: "pair",
      hosts: diskNodes,
      timing: diskTiming,
    }));
    await stand.client.operate({ type: "watchdog-fencing.enable", clusterId }, LONG);
    await isArmed();
  }, 600_000);
  afterEach(async ({ task }) => {
    if (task.result?.state === "fail") await printEngineLogs(stand.lab.hosts);
  });
  afterAll(() => stand?.close());

  it("takes over when the switch hangs, and arms the server that replaces the lost one", async () => {
    const [node, other] = await ownerAndOther(address);
    const power = new SwitchControl(stand.lab);
    // The agent then waits until Pacemaker ends it.
    await host(other).run(["sed", "--in-place", "s/timeout=timeout/timeout=None/", "/usr/sbin/fence_lab"]);
    await power.behave({ delayMs: 600_000 });
    await host(node).crash();
    await servedBy(address, other, 240);
    expect(await host(other).run(["journalctl", "--unit=pacemaker"])).toMatch(
      /using power-switch.*Waiting 23s for \w+ to self-fence/s,
    );
    await power.behave({});

    await startAsNewMachine(host(node));
    await joinServer(stand.client, host(node));
    const serverId = await stand.client.waitForState(
      "the new server reports",
      60,
      ({ servers }) =>
        Object.values(servers).find((each) => each.hostname === node && !each.clusterId && each.report)?.id,
    );
    const keyOfOther = () => host(other).run(["sha256sum", "/etc/corosync/authkey"]);
    const [before, key] = [await boots(), await keyOfOther()];
    await stand.client.operate(
      { type: "node.replace-server", clusterId, node, serverId, confirmName: node, reason: "dead" },
      LONG,
    );
    await isArmed();
    expect(await keyOfOther()).not.toBe(key);
    expect(await boots()).toEqual(before);
  });

  it("follows a node that is added and evicted, and resets no other", async () => {
    const before = await boots();
    const added = await stand.lab.addHost();
    const node = added.name;
    await addNode(stand.client, clusterId, added, LONG);
    await isArmed();
    expect(await watchdogFilesOf(added)).toContain("/etc/default/sbd");
    expect(await host("alpha").run(["systemctl", "cat", "corosync"])).toContain("START_DELAY=36");

    await evictNode(stand.client, clusterId, node, LONG);
    await isArmed();
    expect([await isSbdActive(added), await watchdogFilesOf(added)]).toEqual([false, ""]);
    expect(await host("alpha").run(["systemctl", "cat", "corosync"])).toContain("START_DELAY=35");
    expect(await boots()).toEqual(before);
    await added.crash();
  });

  it("keeps the last node running while the other is stopped and the whole cluster is started", async () => {
    const before = await boots();
    await stand.client.operate({ type: "node.stop-service", clusterId, node: "bravo" }, LONG);
    await stand.client.operate({ type: "cluster.start-service", clusterId }, LONG);
    await isArmed();
    expect(await boots()).toEqual(before);
  });

  it("keeps the last node running while the other crashes and returns", async () => {
    const before = await bootIdOf(host("bravo"));
    await host("alpha").crash();
    await stand.client.waitForState(
      "alpha is missed",
      60,
      ({ clusters }) => clusters[clusterId]?.nodes.alpha?.state !== "up",
    );
    await isArmed();
    expect(await bootIdOf(host("bravo"))).toBe(before);
  });

  it("stops, starts and is destroyed without the witness, and resets no node", async () => {
    const before = await boots();
    await host("charlie").run(["systemctl", "stop", "corosync-qnetd"]);
    await stand.client.operate({ type: "cluster.stop-service", clusterId, confirmName: "pair" }, LONG);
    await stand.client.operate({ type: "cluster.start-service", clusterId }, LONG);
    await waitSettled(stand, clusterId);
    await stand.client.operate(
      { type: "cluster.destroy", clusterId, confirmName: "pair", reason: "test" },
      LONG,
    );
    for (const node of diskNodes.map(host))
      expect([await isSbdActive(node), await watchdogFilesOf(node)]).toEqual([false, ""]);
    expect(await boots()).toEqual(before);
  });
});
