import { chooseCommand } from "@/e2e/menus";
import { closeWhenDone, operationSucceeds } from "@/e2e/operation-succeeds";
import { seen } from "@/e2e/seen";
import { commitDangerous, expect, locate, test } from "@/e2e/stand";
import { joinServer, joinServers } from "@/lab/stand/join-servers";
import { until } from "@/lab/stand/until";

test("a server without the cluster's packages gets them from the wizard, becomes a node, and is evicted again", async ({
  signedIn: page,
  stand,
  webCluster,
}) => {
  test.setTimeout(600_000); // the packages are installed for real
  const host = await stand.lab.addHost({ clusterPackages: false });
  await joinServers(stand.client, [host]);
  expect((await host.exec(["test", "-e", "/usr/sbin/corosync"])).code).not.toBe(0);

  const dialog = page.getByRole("dialog");
  const next = () => dialog.getByRole("button", { name: "Next" }).click();
  await page.goto(`${webCluster.url}/nodes`);
  await chooseCommand(page, "File", /Add Node/);
  await dialog.getByRole("radio", { name: host.name }).check();
  await next();
  await dialog.getByRole("button", { name: `Install packages on ${host.name}` }).click({ timeout: 60_000 });
  await until("the packages are installed", 170, async () => {
    return (await host.exec(["test", "-e", "/usr/sbin/crm_mon"])).code === 0;
  });
  await expect(dialog.getByText(/missing: /)).toHaveCount(0, { timeout: 240_000 });
  await expect(dialog.getByRole("button", { name: "Next" })).toBeEnabled({ timeout: 60_000 });
  await next();
  const add = dialog.getByRole("button", { name: "Add", exact: true });
  const plug = dialog.getByLabel(/power-switch/).first();
  for (const bad of ["", "a\\b", "a\u0007b"]) {
    await plug.fill(bad);
    await expect(plug).toHaveAttribute("aria-invalid", "true");
    await expect(plug).toHaveAccessibleDescription(/\p{L}{3}/u);
    await expect(add).toBeDisabled();
  }
  await plug.fill(host.name);
  await test.step("while a node's agent is away, the wizard refuses before the click", async () => {
    const bravo = stand.lab.host("bravo");
    await bravo.run(["systemctl", "stop", "understudy-agent"]);
    await expect(dialog.getByRole("alert")).toContainText("The agents on bravo are not connected");
    await expect(add).toBeDisabled();
    await seen(page, "add-node-refused");
    await bravo.run(["systemctl", "start", "understudy-agent"]);
    await expect(add).toBeEnabled({ timeout: 60_000 });
  });
  await test.step("while a node is stopped, it refuses because the other one would lose quorum", async () => {
    const bravo = { clusterId: webCluster.id, node: "bravo" };
    await stand.client.operate({ type: "node.stop-service", ...bravo });
    await expect(dialog.getByRole("alert")).toContainText("would lose quorum");
    await expect(add).toBeDisabled();
    await seen(page, "add-node-loses-quorum");
    await stand.client.operate({ type: "node.start-service", ...bravo });
    await expect(add).toBeEnabled({ timeout: 60_000 });
  });
  await add.click();
  await closeWhenDone(dialog, 120_000);
  await expect(page.getByRole("row").filter({ hasText: host.name }).first()).toContainText("Up");
  expect(await stand.lab.host("alpha").run(["crm_node", "--list"])).toMatch(
    new RegExp(`${host.name} member`),
  );

  await test.step("with one of three nodes off a network the other two still have it: it is partitioned", async () => {
    await page.goto(`${webCluster.url}/networks/private`);
    const row = page.locator("[data-row=private]");
    const matrix = page.getByRole("table", { name: "Links between the nodes on private" });
    await expect(matrix.getByText("Connected")).toHaveCount(6);
    const owner = await locate(stand, "alpha", "Web-Server");
    await host.unplug("private");
    await expect(row).toContainText("Partitioned");
    await expect(matrix.getByText("Connected")).toHaveCount(2);
    await expect(matrix.getByText("Broken")).toHaveCount(4);
    await expect(page.locator("[data-row=public]")).toContainText("Up");
    expect(await locate(stand, "alpha", "Web-Server")).toEqual(owner);
    await seen(page, "partitioned");
    await host.plug("private");
    await expect(row).toContainText("Up");
  });

  const nodePage = `${webCluster.url}/nodes/${host.name}`;
  await test.step("another machine of its name is another server; it joins as another server and takes its place back", async () => {
    const engine = (await host.run(["pidof", "corosync"])).trim();
    await host.run(["systemctl", "stop", "understudy-agent"]);
    await host.run(["rm", "/etc/understudy/identity.json", "/etc/machine-id"]);
    await host.run(["systemd-machine-id-setup"]);
    await joinServer(stand.client, host);
    const node = async () => (await stand.client.state()).clusters[webCluster.id]?.nodes[host.name];
    await stand.client.waitForState("two servers of one name", 30, ({ servers }) => {
      const named = Object.values(servers).filter(({ hostname }) => hostname === host.name);
      return named.length === 2 && named.some(({ report }) => report) && named.every(({ label }) => label);
    });
    expect((await node())?.agent).toBe("silent");
    await page.goto(nodePage);
    await chooseCommand(page, "Action", /Replace Server/);
    await seen(page, "replace-server");
    await dialog.getByLabel("Why (kept with the operation)").fill("lost its key");
    await expect(dialog.getByRole("button", { name: "Replace Server", exact: true })).toBeDisabled();
    await dialog.getByLabel(new RegExp(`Type ${host.name}`)).fill(host.name);
    await commitDangerous(dialog, "Replace Server", stand);
    await closeWhenDone(dialog);
    await until("the node has its agent again", 30, async () => (await node())?.agent === "connected");
    expect((await host.run(["pidof", "corosync"])).trim()).toBe(engine);
  });

  await page.goto(nodePage);
  await chooseCommand(page, "Action", /Evict/);
  await dialog.getByLabel(new RegExp(`Type ${host.name}`)).fill(host.name);
  await dialog.getByLabel("Why (kept with the operation)").fill("tried");
  await commitDangerous(dialog, "Evict", stand);
  await operationSucceeds(dialog, 120_000);
  await expect(dialog).toContainText(`Remove the cluster's configuration from ${host.name}`);
  await expect(dialog).not.toContainText(/Rolling back/i);
  expect(await stand.lab.host("alpha").run(["crm_node", "--list"])).not.toContain(host.name);
  expect((await host.exec(["test", "-e", "/etc/corosync/corosync.conf"])).code).not.toBe(0);
});
