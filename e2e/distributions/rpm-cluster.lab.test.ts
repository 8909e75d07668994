import { afterAll, beforeAll, expect, it } from "vitest";
import { openPorts } from "@/features/firewalls/testing/open-ports";
import { joinServers } from "@/lab/stand/join-servers";
import { makeWebCluster, openStand, type Stand } from "@/lab/stand/stand";
import { fetchPage, servedBy } from "@/lab/stand/web-page";

let stand: Stand;
beforeAll(async () => {
  stand = await openStand({ name: `rpm-${process.pid}`, suite: "suse", servers: 2 });
});
afterAll(() => stand?.close());

it("stand-ins with rpm and firewalld join, form a cluster, and serve a client after a crash", async () => {
  const { lab, client } = stand;
  const serverIds = [...(await joinServers(client, lab.hosts)).values()];
  await openPorts(client, null, await client.call("previewNodePorts", { body: { serverIds } }));
  const { id: clusterId, address } = await makeWebCluster(stand, { name: "rpm", hosts: ["alpha", "bravo"] });
  expect(await fetchPage(address)).toBeUndefined();

  await client.operate({ type: "firewall.open", clusterId });
  const owner = (await client.state()).clusters[clusterId]?.groups.Web?.owner ?? "";
  await servedBy(address, owner);
  await lab.host(owner).crash();
  await servedBy(address, owner === "alpha" ? "bravo" : "alpha");
}, 300_000);
