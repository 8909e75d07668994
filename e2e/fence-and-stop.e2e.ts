import { chooseCommand } from "@/e2e/menus";
import { commit, operationSucceeds } from "@/e2e/operation-succeeds";
import { seen } from "@/e2e/seen";
import { commitDangerous, expect, test, waitHealthy, webNodes } from "@/e2e/stand";
import { until } from "@/lab/stand/until";
import { servedBy } from "@/lab/stand/web-page";

test("a node is fenced by name: its group goes on elsewhere, and it comes back when it is switched on", async ({
  signedIn: page,
  stand,
  webCluster,
}) => {
  test.setTimeout(300_000);
  const dialog = page.getByRole("dialog");
  const [owner, other] = await webNodes(stand);
  const surviving = stand.lab.host(other);
  const action = async (node: string, name: RegExp) => {
    await page.goto(`${webCluster.url}/nodes/${node}`);
    await expect(page.locator(`[data-row=${node}]`)).toBeVisible();
    await chooseCommand(page, "Action", name);
  };

  await test.step("the dialog shows the effect and asks for the name", async () => {
    await action(owner, /^Fence/);
    await dialog.getByRole("radio", { name: "Switch it off" }).check();
    await expect(dialog.getByText(`Web-Server starts on ${other}`)).toBeVisible();
    await dialog.getByLabel("Why (kept with the operation)").fill("its fan is on fire");
    await dialog.getByLabel(/^Type /).fill(other);
    await expect(dialog.getByRole("button", { name: "Switch Off" })).toBeDisabled();
    await dialog.getByLabel(/^Type /).fill(owner);
    await seen(page, "fence-node");
    await commitDangerous(dialog, "Switch Off", stand);
    await operationSucceeds(dialog);
    await expect(dialog.getByText("its fan is on fire")).toBeVisible();
    await dialog.getByRole("button", { name: "Close" }).last().click();
  });

  await test.step("by the cluster's own word it is off, and the group is served by the other", async () => {
    await until(`${owner} is offline`, 30, async () => {
      const { stdout } = await surviving.exec(["crm_mon", "-1"]);
      return new RegExp(`OFFLINE: \\[ ${owner} \\]`).test(stdout);
    });
    // Without --verbose it tells one event only, and not the newest.
    const history = await surviving.run(["stonith_admin", "--history", owner, "--verbose"]);
    expect(history).toMatch(new RegExp(`(turn )?off.*${owner}`));
    await servedBy(webCluster.address, other);
    await page.goto(`${webCluster.url}/nodes`);
    await expect(page.locator(`[data-row=${owner}]`)).toContainText("Down", { timeout: 20_000 });
  });

  await test.step("switched on it joins again", async () => {
    await action(owner, /Switch On/);
    await waitHealthy(stand, webCluster);
    await until(`${owner} is online`, 60, async () =>
      /Online: \[ alpha bravo \]/.test(await surviving.run(["crm_mon", "-1"])),
    );
  });
});

test("a cluster is stopped on all its nodes, with its name typed, and started again", async ({
  signedIn: page,
  stand,
  webCluster,
}) => {
  test.setTimeout(300_000);
  const dialog = page.getByRole("dialog");
  const hosts = ["alpha", "bravo"].map((name) => stand.lab.host(name));
  const active = async () =>
    Promise.all(
      hosts.map(async (host) => (await host.exec(["systemctl", "is-active", "corosync"])).stdout.trim()),
    );
  const action = async (name: RegExp) => {
    await page.goto(webCluster.url);
    await chooseCommand(page, "Action", name);
  };
  await action(/Stop Cluster…/);
  await expect(dialog.getByText(/These groups go offline: .*Web/)).toBeVisible();
  await dialog.getByLabel(/^Type /).fill("webpair");
  await commit(dialog, "Stop", 90_000);
  expect(await active()).toEqual(["inactive", "inactive"]);
  await expect(page.getByRole("heading", { name: "webpair", exact: true }).locator("..")).toContainText(
    "Down",
  );
  await page.goto(`${webCluster.url}/networks`);
  for (const network of ["private", "public"])
    await expect(page.locator(`[data-row=${network}]`)).toContainText("Unavailable");
  await action(/Start Cluster$/);
  await until("Corosync runs on both nodes", 60, async () =>
    (await active()).every((word) => word === "active"),
  );
  await waitHealthy(stand, webCluster);
});
