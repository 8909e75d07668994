import { afterAll, beforeAll, expect, it } from "vitest";
import { evictNode } from "@/lab/stand/cluster-commands";
import { makeCluster, openStand, type Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";

const CONF = "/etc/corosync/corosync.conf";
let stand: Stand;
let clusterId: string;

beforeAll(async () => {
  stand = await openStand({ name: `missed-${process.pid}`, servers: 3 });
  clusterId = (await makeCluster(stand, { name: "trio", hosts: ["alpha", "bravo", "charlie"] })).id;
});
afterAll(() => stand?.close());

it("Restore Configuration removes an evicted node that another one has brought back (L5)", async () => {
  const [alpha, bravo] = [stand.lab.host("alpha"), stand.lab.host("bravo")];
  const old = await bravo.run(["cat", CONF]);
  await evictNode(stand.client, clusterId, "charlie", { seconds: 200 });
  // Three nodes have no quorum without two of them, so the test gives bravo the file that it would have kept.
  await bravo.run(["systemctl", "stop", "corosync"], { timeoutMs: 90_000 });
  await bravo.writeFile(CONF, old);
  await bravo.run(["systemctl", "start", "pacemaker"], { timeoutMs: 90_000 });
  const status = () => alpha.run(["crm_mon", "--one-shot"]);
  await until("charlie is back", 90, async () => (await status()).includes("Node charlie"));
  await stand.client.waitForState("bravo is up", 90, ({ clusters }) => {
    const found = clusters[clusterId]?.nodes.bravo;
    return found?.state === "up" && found.agent === "connected";
  });

  await stand.client.operate({ type: "cluster.put-back", clusterId }, { seconds: 200 });
  await alpha.run(["crm_resource", "--wait", "--timeout=60s"], { timeoutMs: 70_000 });
  expect(await status()).toMatch(/2 nodes configured.*Started/s);
  for (const host of [alpha, bravo]) expect(await host.run(["crm_node", "--list"])).not.toContain("charlie");
}, 600_000);
