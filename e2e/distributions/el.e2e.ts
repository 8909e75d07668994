import { databaseJourney, installCrashAndRemove } from "@/e2e/distributions/database-journey";
import { journey, SLOW } from "@/e2e/distributions/journey";
import { updateAgentsWithRollback } from "@/e2e/distributions/update-agents";
import { chooseCommand } from "@/e2e/menus";
import { operationSucceeds } from "@/e2e/operation-succeeds";
import { commitDangerous, expect, test, waitHealthy } from "@/e2e/stand";
import type { LabHost } from "@/lab/lab";
import { changeDefinition } from "@/lab/stand/cluster-commands";
import { joinServers } from "@/lab/stand/join-servers";
import { servedBy } from "@/lab/stand/web-page";
import { repositoryFile } from "@/lab/stand-ins/rpm-systems";

test.use({ standName: "el", labOptions: { suite: "el", servers: 3, clusterPackages: false } });

/** As on EL 9, where dnf hides PostgreSQL 15 until its stream is enabled. */
async function hideInStream(host: LabHost): Promise<void> {
  const format = "--queryformat=%{name}-0:%{evr}.%{arch}";
  const rpm = await host.run(["rpm", "-qp", format, "/opt/packages/base/postgresql-server.rpm"]);
  const data = `name: postgresql, stream: "15", version: 1, context: lab, arch: noarch, summary: s, description: d,
    license: {module: [MIT]}, artifacts: {rpms: ["${rpm}"]}`;
  await host.run(["mkdir", "-p", "/srv/modules"]);
  await host.run(["createrepo_c", "--no-database", "/srv/modules"]);
  await host.writeFile("/tmp/modules.yaml", `---\ndocument: modulemd\nversion: 2\ndata: {${data}}\n...\n`);
  await host.run(["modifyrepo_c", "--mdtype=modules", "/tmp/modules.yaml", "/srv/modules/repodata"]);
  await host.writeFile("/etc/yum.repos.d/modules.repo", repositoryFile("modules", "/srv/modules", true));
}

test("stand-ins with dnf and firewalld become a cluster, fail over, are updated and leave no open port", async ({
  signedIn: page,
  stand,
}) => {
  test.setTimeout(1_500_000);
  const { lab, client } = stand;
  const { cluster, dialog, button, ...steps } = journey(page, stand);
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
  await hideInStream(lab.host("alpha"));
  const database = databaseJourney(page, stand, cluster.id, "postgresql");
  await database.installAndCreate();
  expect(await lab.host("alpha").run(["cat", "/etc/dnf/modules.d/postgresql.module"])).toMatch(/stream=15/);
  await database.crashPrimary();
  await servedBy(cluster.address, "bravo");
  await waitHealthy(stand, cluster);
  await steps.installSecurityUpdate();
  await updateAgentsWithRollback(page, stand, cluster);
  expect((await database.application.takeLoss()).rows).toBe(0);
  await database.remove();
  await installCrashAndRemove(page, stand, cluster.id, "mariadb");

  await test.step("a witness requires TLS, although its options are in another folder", async () => {
    const witness = lab.host("charlie");
    const serverId = (await joinServers(client, [witness])).get("charlie") ?? "";
    await witness.run(["dnf", "config-manager", "--set-enabled", "highavailability"]);
    await witness.run(["firewall-cmd", "--add-port=5403/tcp"]);
    await changeDefinition(
      client,
      cluster.id,
      [{ type: "set-witness", witness: { serverId, address: witness.addresses.public } }],
      { seconds: 240 },
    );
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
