import { seenInEveryLook } from "@/e2e/every-look";
import { chooseCommand, openNewCluster } from "@/e2e/menus";
import { operationSucceeds } from "@/e2e/operation-succeeds";
import { seen } from "@/e2e/seen";
import { expect, test, waitHealthy } from "@/e2e/stand";
import { installOffered } from "@/lab/install-offered";
import { evictNode } from "@/lab/stand/cluster-commands";
import { joinServers } from "@/lab/stand/join-servers";
import { makeWebCluster } from "@/lab/stand/stand";
import { fetchPage, servedBy } from "@/lab/stand/web-page";

test.use({ standName: "firewalls", labOptions: { servers: 3 } });

const SLOW = { timeout: 90_000 };
const PLAIN_RULES = `table inet wall {
  chain input { type filter hook input priority 0; policy drop; iif lo accept; ct state established,related accept; }
}
`;

test("a cluster's ports are opened in firewalld and ufw on request, and closed when nothing needs them", async ({
  signedIn: page,
  stand,
}) => {
  test.setTimeout(840_000);
  const { lab, client } = stand;
  const [alpha, bravo, charlie] = [lab.host("alpha"), lab.host("bravo"), lab.host("charlie")];
  const dialog = page.getByRole("dialog");
  const button = (name: string) => dialog.getByRole("button", { name, exact: true });
  const closed = dialog.locator("[data-port=closed]");
  const running = () => alpha.run(["nft", "list", "chain", "inet", "firewalld", "filter_IN_public_allow"]);
  const rules = async () =>
    [
      await running(),
      await alpha.run(["cat", "/etc/firewalld/zones/public.xml"]),
      await bravo.run(["ufw", "status"]),
    ].join("\n");

  await Promise.all([installOffered(alpha, ["firewalld"]), installOffered(bravo, ["ufw"])]);
  await alpha.run(["systemctl", "enable", "--now", "firewalld"]);
  await alpha.run(["firewall-cmd", "--permanent", "--add-port=8443/tcp"]);
  await alpha.run(["firewall-cmd", "--add-port=8443/tcp"]);
  await bravo.run(["ufw", "--force", "enable"]);
  // The administrator already has one of the heartbeat's rules.
  await bravo.run([
    "ufw",
    "allow",
    "from",
    alpha.addresses.private,
    "to",
    bravo.addresses.private,
    "port",
    "5405",
    "proto",
    "udp",
  ]);
  await charlie.run(["nft", "--file", "-"], { input: PLAIN_RULES });
  const ownRules = await rules();
  await alpha.run(["firewall-cmd", "--add-port=9999/tcp"]);
  await joinServers(client, [alpha, bravo, charlie]);

  await test.step("New Cluster opens the heartbeat's ports, and the analysis then passes", async () => {
    await page.goto(stand.console.url);
    await openNewCluster(page);
    await dialog.getByLabel("Cluster name").fill("webpair");
    await button("Next").click();
    for (const { name } of [alpha, bravo]) await dialog.getByRole("checkbox", { name }).check();
    await dialog.getByRole("checkbox", { name: "charlie" }).uncheck();
    await button("Next").click();
    await expect(button("Open ports")).toBeEnabled(SLOW);
    await expect(closed).toHaveCount(9);
    await expect(button("Next")).toBeDisabled();
    await seen(page, "analysis");
    await button("Open ports").click();
    await expect(button("Next")).toBeEnabled(SLOW);
    await expect(dialog.getByText(/UDP 5405, 5406 answered/)).toHaveCount(4);
  });

  const cluster = await makeWebCluster(stand, { name: "webpair", hosts: ["alpha", "bravo"] });
  const { id: clusterId, address } = cluster;
  const url = `${stand.console.url}/clusters/${clusterId}`;
  const state = async () => (await client.state()).clusters[clusterId];
  const warnings = async () =>
    (await state())?.attention
      .filter(({ kind }) => kind === "port-closed")
      .map(({ phrase }) => phrase.fallback);
  const probed = async () =>
    (await client.operate({ type: "firewall.probe", clusterId })).steps.map((step) => step.state);
  if ((await state())?.groups.Web?.owner !== "alpha")
    await client.operate({ type: "group.move", clusterId, group: "Web", node: "alpha" });

  await test.step("the group is online, but a client is refused, and the console says why", async () => {
    expect(await fetchPage(address)).toBeUndefined();
    expect(await probed()).toEqual(["failed"]);
    await expect
      .poll(warnings, SLOW)
      .toEqual([expect.stringContaining("alpha, bravo blocks TCP 80. Clients cannot")]);
    // Each network keeps only the port of its own link.
    await expect.poll(async () => (await running()).match(/dport (540\d|123)/g)?.length, SLOW).toBe(2);
    await seenInEveryLook(page, { firewall: `${url}/firewall` });
    await page.goto(url);
    await expect(page.getByText(/blocks TCP 80/).first()).toBeVisible();
    await seen(page, "attention");
  });

  await test.step("a bad client network is refused; a client is served only once its network is allowed", async () => {
    await page.getByRole("button", { name: "Open Ports…" }).first().click();
    await expect(closed).toHaveCount(2);
    await dialog.getByLabel("Client networks").fill("10.0.0/8");
    await expect(dialog.getByText(/Enter up to 16 subnets/)).toBeVisible();
    await expect(button("Open ports")).toBeDisabled();
    await dialog.getByLabel("Client networks").fill("203.0.113.0/24");
    await seen(page, "open-ports");
    await button("Open ports").click();
    await operationSucceeds(dialog, SLOW.timeout);
    expect(await fetchPage(address)).toBeUndefined();
    await client.operate({ type: "firewall.open", clusterId, clients: [`${lab.gateway}/24`] });
    await servedBy(address, "alpha");
    await page.goto(`${url}/firewall`);
    await expect(page.getByText(/only for 10\.\S+\/24, 203\.0\.113\.0\/24/)).toHaveCount(2, SLOW);
    await seen(page, "opened");
    await page.getByRole("main").getByRole("button", { name: "Test Ports…" }).click();
    await button("Test ports").click();
    await expect(dialog.getByText("Connected.")).toBeVisible(SLOW);
    expect(await running()).toContain("dport 9999");
  });

  await test.step("the administrator's deny on the standby is a warning, and is never replaced", async () => {
    const traffic = ["to", address, "port", "80", "proto", "tcp"];
    await bravo.run(["ufw", "insert", "1", "deny", ...traffic]);
    await expect
      .poll(warnings, SLOW)
      .toEqual([expect.stringContaining("of bravo blocks TCP 80. After a failover")]);
    await expect(
      client.operate({ type: "firewall.open", clusterId, clients: ["0.0.0.0/0"] }),
    ).rejects.toMatchObject({ problem: { code: "firewall.still-closed" } });
    expect(await bravo.run(["ufw", "delete", "deny", ...traffic])).toContain("Rule deleted");
    await expect.poll(warnings, SLOW).toEqual([]);
  });

  await test.step("the client is served after a crash, and by the restarted node", async () => {
    await alpha.crash();
    await servedBy(address, "bravo");
    await alpha.start();
    await waitHealthy(stand, cluster);
    await client.operate({ type: "group.move", clusterId, group: "Web", node: "alpha" });
    await servedBy(address, "alpha");
  });

  await test.step("Add Node shows the commands for plain nftables, and Evict closes the node's ports", async () => {
    await page.goto(`${url}/nodes`);
    await chooseCommand(page, "File", /Add Node/);
    await dialog.getByRole("radio", { name: "charlie" }).check();
    await button("Next").click();
    await button("Open ports").click(SLOW);
    await expect(closed).toHaveCount(3, SLOW);
    await expect(button("Next")).toBeEnabled(SLOW);
    await seen(page, "add-node");
    await charlie.run(["sh", "-e"], {
      input: (await dialog.getByText(/^nft insert rule/).textContent()) ?? "",
    });
    await button("Next").click();
    await dialog
      .getByLabel(/power-switch/)
      .first()
      .fill("charlie");
    await button("Add").click();
    await operationSucceeds(dialog, 120_000);
    await page.goto(`${url}/firewall`);
    await expect(page.locator("[data-server=charlie][data-port=open]")).toHaveCount(3, SLOW);
    const isPlanned = async () =>
      Object.values((await client.state()).servers).some(({ report }) =>
        report?.firewall?.opened.some(({ plannedAt }) => plannedAt),
      );
    await expect.poll(isPlanned, SLOW).toBe(false);
    expect(await rules()).toContain(charlie.addresses.private);
    await evictNode(client, clusterId, "charlie");
    await expect.poll(rules, SLOW).not.toContain(charlie.addresses.private);
  });

  await test.step("a dialog opens the port of its planned change: a witness", async () => {
    await charlie.run(["nft", "delete", "table", "inet", "wall"]);
    await installOffered(charlie, ["ufw"]);
    await charlie.run(["ufw", "--force", "enable"]);
    await page.goto(url);
    await chooseCommand(page, "Action", "Configure Quorum…");
    await dialog.getByRole("radio", { name: /The nodes and a witness/ }).check();
    await dialog.getByLabel("Server", { exact: true }).selectOption("charlie");
    await button("Open ports").scrollIntoViewIfNeeded(SLOW);
    await seen(page, "planned");
    await button("Open ports").click();
    await expect(dialog.locator("[data-port=open]")).toBeVisible(SLOW);
    await button("Apply").click();
    await operationSucceeds(dialog, 180_000);
  });

  await test.step("after the group and the cluster are removed, only the administrator's rules are left", async () => {
    await client.operate({
      type: "group.delete",
      clusterId,
      group: "Web",
      resources: ["Web-Address", "Web-Server"],
    });
    await expect.poll(rules, SLOW).not.toContain(address);
    expect(await running()).toContain("dport 5405");
    expect(await charlie.run(["ufw", "status"])).toContain("5403");
    await client.operate({ type: "cluster.destroy", clusterId, confirmName: "webpair", reason: "test" });
    expect(await rules()).toBe(ownRules);
    await expect.poll(() => charlie.run(["ufw", "status"]), SLOW).toBe("Status: active\n");
  });
});
