import { afterAll, beforeAll, expect, it } from "vitest";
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

const named = (node: string) => ({ clusterId, node, confirmName: node, reason: "A test" });
const shown = (node: string, state: string, agent: boolean) =>
  stand.client.waitForState(`${node} is ${state}`, 90, ({ clusters }) => {
    const found = clusters[clusterId]?.nodes[node];
    return found?.state === state && (found.agent === "connected") === agent;
  });

it("a running node is not evicted while another is off", async () => {
  await stand.client.operate({ type: "node.fence", action: "off", ...named("bravo") });
  await shown("bravo", "down", false);
  await expect(stand.client.operate({ type: "node.evict", ...named("charlie") })).rejects.toThrow(
    /The agents on bravo are not connected/,
  );
  await stand.lab.host("bravo").start();
  await shown("bravo", "up", true);
}, 300_000);

it("Restore Configuration removes an evicted node that another one has brought back (L5)", async () => {
  const [alpha, bravo] = [stand.lab.host("alpha"), stand.lab.host("bravo")];
  const old = await bravo.run(["cat", CONF]);
  await stand.client.operate({ type: "node.evict", ...named("charlie") }, { seconds: 200 });
  // Three nodes have no quorum without two of them, so the test gives bravo the file that it would have kept.
  await bravo.run(["systemctl", "stop", "corosync"], { timeoutMs: 90_000 });
  await bravo.writeFile(CONF, old);
  await bravo.run(["systemctl", "start", "pacemaker"], { timeoutMs: 90_000 });
  const status = () => alpha.run(["crm_mon", "--one-shot"]);
  await until("charlie is back", 90, async () => (await status()).includes("Node charlie"));
  await shown("bravo", "up", true);

  await stand.client.operate({ type: "cluster.put-back", clusterId }, { seconds: 200 });
  await alpha.run(["crm_resource", "--wait", "--timeout=60s"], { timeoutMs: 70_000 });
  expect(await status()).toMatch(/2 nodes configured.*Started/s);
  for (const host of [alpha, bravo]) expect(await host.run(["crm_node", "--list"])).not.toContain("charlie");
}, 600_000);
