import { chooseCommand } from "@/e2e/menus";
import { operationSucceeds } from "@/e2e/operation-succeeds";
import { seen } from "@/e2e/seen";
import { expect, test } from "@/e2e/stand";
import { evictNode } from "@/lab/stand/cluster-commands";
import { makeForeignCluster, removeForeignCluster } from "@/lab/stand/foreign-cluster";
import { joinServers } from "@/lab/stand/join-servers";

test("an adopted pair without two_node keeps both nodes until the refusal's advice is followed", async ({
  signedIn: page,
  stand: { lab, client, console },
}) => {
  test.setTimeout(400_000);
  const [staying, leaving] = [await lab.addHost(), await lab.addHost()];
  const hosts = [staying, leaving];
  const { address, password } = lab.powerSwitch;
  const [, node = ""] = await makeForeignCluster(hosts, { name: "duo", powerSwitch: { address, password } });
  const setTwoNode = async (value: number) => {
    for (const host of hosts)
      await host.run(["sed", "-i", `s/two_node: ./two_node: ${value}/`, "/etc/corosync/corosync.conf"]);
    await staying.run(["corosync-cfgtool", "-R"]);
  };
  await setTwoNode(0);
  expect(await staying.run(["corosync-quorumtool"])).toMatch(/^Quorum:\s+2/m);
  const servers = await joinServers(client, hosts);
  await client.operate({
    type: "cluster.adopt",
    serverIds: hosts.map(({ name }) => servers.get(name) ?? ""),
  });
  const { id: clusterId } = await client.waitForState("the pair is known", 20, ({ clusters }) =>
    Object.values(clusters).find(({ name, quorum }) => name === "duo" && quorum?.quorate),
  );
  const evict = () => evictNode(client, clusterId, node);

  const dialog = page.getByRole("dialog");
  await page.goto(`${console.url}/clusters/${clusterId}/nodes/${node}`);
  await chooseCommand(page, "Action", /Evict/);
  await expect(dialog.getByRole("alert")).toContainText(`no quorum without ${node}`);
  await seen(page, "evict-needs-vote");
  await expect(evict()).rejects.toThrow(/no quorum without/);

  await setTwoNode(1);
  await page.goto(`${console.url}/clusters/${clusterId}`);
  await page.getByRole("button", { name: "Take Over…" }).first().click();
  await dialog.getByRole("button", { name: "Take over changes" }).click();
  await operationSucceeds(dialog);
  const readLog = () => staying.run(["cat", "/var/log/pacemaker/pacemaker.log"]);
  const before = await readLog();
  await evict();
  expect(await staying.run(["crm_node", "--list"])).not.toContain(node);
  const logged = (await readLog()).slice(before.length);
  expect(logged).toContain("Quorum retained");
  expect(logged).not.toContain("Quorum lost");
  // Later tests expect one cluster.
  await client.operate({ type: "cluster.release", clusterId });
  await removeForeignCluster(hosts);
});
