import { databaseJourney } from "@/e2e/distributions/database-journey";
import { journey, SLOW } from "@/e2e/distributions/journey";
import { updateAgentsWithRollback } from "@/e2e/distributions/update-agents";
import { chooseCommand } from "@/e2e/menus";
import { operationSucceeds } from "@/e2e/operation-succeeds";
import { commitDangerous, expect, test, waitHealthy } from "@/e2e/stand";
import { joinServers } from "@/lab/stand/join-servers";
import { servedBy } from "@/lab/stand/web-page";
import type { Edit } from "@/protocol/edit";

test.use({ standName: "el", labOptions: { suite: "el", servers: 3, clusterPackages: false } });

test("stand-ins with dnf and firewalld become a cluster, fail over, are updated and leave no open port", async ({
  signedIn: page,
  stand,
}) => {
  test.setTimeout(1_500_000);
  const { lab, client } = stand;
  const { cluster, dialog, button, ...steps } = journey(page, stand);
  const change = async (edit: Edit) => {
    const expectedRevision = (await client.state()).clusters[cluster.id]?.revision ?? 0;
    await client.operate(
      { type: "configuration.change", clusterId: cluster.id, expectedRevision, edits: [edit] },
      { seconds: 240 },
    );
  };
  await steps.joinAndAnalyse();

  await test.step("the repository is enabled only on request", async () => {
    await expect(dialog.getByText(/The repository highavailability is disabled/)).toHaveCount(2);
    await expect(button("Next")).toBeDisabled();
    const serverIds = Object.keys((await client.state()).servers);
    await expect(client.operate({ type: "packages.install", serverIds })).rejects.toThrow(
      /Enable the repository highavailability/,
    );
    await button(/^Enable repository and install/).click(SLOW);
  });

  await steps.createCluster();
  await steps.createWebApplication();
  await lab.host("charlie").resizeDisk(3 * 2 ** 30);
  const database = databaseJourney(page, stand, cluster.id, "postgresql");
  await database.installAndCreate();
  await database.crashPrimary();
  await servedBy(cluster.address, "bravo");
  await waitHealthy(stand, cluster);
  await steps.installSecurityUpdate();
  await updateAgentsWithRollback(page, stand, cluster);
  expect((await database.application.takeLoss()).rows).toBe(0);
  await database.remove();

  await test.step("a witness requires TLS, although its options are in another folder", async () => {
    const witness = lab.host("charlie");
    const serverId = (await joinServers(client, [witness])).get("charlie") ?? "";
    await witness.run(["dnf", "config-manager", "--set-enabled", "highavailability"]);
    await witness.run(["firewall-cmd", "--add-port=5403/tcp"]);
    await change({ type: "set-witness", witness: { serverId, address: witness.addresses.public } });
    expect(await witness.run(["corosync-qnetd-tool", "-s"])).toMatch(/TLS:\s+Required/);
  });

  await test.step("destroying the cluster closes its ports", async () => {
    const rules = () =>
      Promise.all(
        ["alpha", "bravo"].map((name) => lab.host(name).run(["firewall-cmd", "--list-rich-rules"])),
      );
    for (const opened of await rules()) expect(opened).toContain('port="80"');
    await page.goto(`${stand.console.url}/clusters/${cluster.id}`);
    await chooseCommand(page, "Action", /Destroy Cluster/);
    await dialog.getByLabel(/Type webpair/).fill(cluster.name);
    await dialog.getByLabel(/^Why/).fill("test");
    await commitDangerous(dialog, "Destroy", stand);
    await operationSucceeds(dialog, SLOW.timeout);
    expect((await rules()).join("").trim()).toBe("");
  });
});
