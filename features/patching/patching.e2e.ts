import { chooseCommand } from "@/e2e/menus";
import { operationSucceeds } from "@/e2e/operation-succeeds";
import { seen } from "@/e2e/seen";
import { expect, locate, test, waitHealthy, webNodes } from "@/e2e/stand";
import { installedVersion, offerUpdates } from "@/lab/stand/offer-updates";

test("outdated servers are updated from the screen, one after the other, and one is restarted", async ({
  signedIn: page,
  stand,
  webCluster,
}) => {
  test.setTimeout(290_000);
  const home = webCluster.url;
  const dialog = page.getByRole("dialog");
  const nodes = ["alpha", "bravo"];
  const [owner, standby] = await webNodes(stand);
  const language = (value: "en" | "zh") =>
    page.context().addCookies([{ name: "understudy-language", value, url: stand.console.url }]);
  // No program uses this one's libraries, so the servers need no restart.
  for (const node of nodes) await offerUpdates(stand.lab.host(node), ["xsltproc"]);

  await test.step("the preview lists the packages of each node, in both languages", async () => {
    await language("zh");
    await page.goto(home);
    await chooseCommand(page, "操作", "更新服务器…");
    await dialog.locator(`[data-updates-of=${owner}] summary`).click({ timeout: 30_000 });
    await expect(dialog.getByRole("cell", { name: /xsltproc/ })).toBeVisible();
    await seen(page, "update-servers-zh");
    await language("en");
    await page.goto(home);
    await chooseCommand(page, "Action", "Update Servers…");
    await dialog.locator(`[data-updates-of=${owner}] summary`).click({ timeout: 30_000 });
    await expect(dialog.getByRole("cell", { name: /\+newer$/ })).toBeVisible();
    await seen(page, "update-servers");
  });

  await test.step("a cluster with a drained node says why it cannot be updated now", async () => {
    await stand.client.operate({ type: "node.drain", clusterId: webCluster.id, node: standby });
    await expect(dialog.getByText(`${standby} is paused or drained`)).toBeVisible({ timeout: 10_000 });
    await expect(dialog.getByRole("button", { name: "Update Servers" })).toBeDisabled();
    await seen(page, "update-servers-not-now");
    await stand.client.operate({ type: "node.resume", clusterId: webCluster.id, node: standby });
    await waitHealthy(stand, webCluster);
  });

  await test.step("both nodes are updated, and the group is back where it was", async () => {
    await dialog.getByRole("button", { name: "Update Servers" }).click();
    await expect(dialog.getByRole("heading", { name: standby })).toBeVisible({ timeout: 20_000 });
    await seen(page, "servers-being-updated");
    await operationSucceeds(dialog, 120_000);
    await expect(dialog.getByText(`finished: ${standby}, ${owner}; not finished: –`)).toBeVisible();
    await seen(page, "servers-updated");
    for (const node of nodes)
      expect(await installedVersion(stand.lab.host(node), "xsltproc")).toMatch(/^installed .*\+newer$/);
    expect(await locate(stand, "alpha", "Web-Server")).toEqual([owner]);
    await dialog.getByRole("button", { name: "Close" }).last().click();
  });

  await test.step("updates that are scheduled run by themselves, and not again", async () => {
    await page.goto(home);
    await chooseCommand(page, "Action", "Schedule Updates…");
    await dialog.getByLabel("Hours").fill("no");
    await expect(dialog.getByRole("button", { name: "Schedule", exact: true })).toBeDisabled();
    await dialog.getByLabel("Hours").fill("2");
    await dialog.getByRole("button", { name: "Schedule", exact: true }).click();
    const scheduled = dialog.locator("[data-update-window]");
    await expect(scheduled).toContainText("scheduled by admin");
    await seen(page, "schedule-updates");
    const from = Date.now();
    await stand.client.call("setUpdateWindow", {
      params: { id: webCluster.id },
      body: { updates: "all", from, to: from + 3_600_000 },
    });
    await stand.client.waitForState("the scheduled update succeeded", 60, ({ operations }) =>
      Object.values(operations).some(
        ({ type, state, requestedAt }) =>
          type === "cluster.update-servers" && state === "succeeded" && requestedAt >= from,
      ),
    );
    const { window } = await stand.client.call("getUpdateWindow", { params: { id: webCluster.id } });
    expect(window).toBeNull();
    const { maintenance } = await stand.client.call("getAvailability", { params: { id: webCluster.id } });
    expect(maintenance.filter((time) => time.from >= from)).toHaveLength(1);
  });

  await test.step("a server is restarted from its node", async () => {
    const bootOf = () => stand.lab.host(standby).run(["cat", "/proc/sys/kernel/random/boot_id"]);
    const before = await bootOf();
    await page.goto(`${home}/nodes/${standby}`);
    await chooseCommand(page, "Action", "Restart Server…");
    await dialog.getByRole("button", { name: "Restart server", exact: true }).click();
    await operationSucceeds(dialog, 120_000);
    expect(await bootOf()).not.toBe(before);
    await seen(page, "server-restarted");
  });
});
