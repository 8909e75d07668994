import { chooseCommand, commandIn, openedCommand } from "@/e2e/menus";
import { commit, operationSucceeds } from "@/e2e/operation-succeeds";
import { webFailures } from "@/e2e/pacemaker";
import { seen } from "@/e2e/seen";
import { expect, locate, test, waitHealthy } from "@/e2e/stand";
import { endNginx, nginxRuns } from "@/lab/stand/nginx";
import { until } from "@/lab/stand/until";

test("a failure is initiated, counted, shown and forgotten again", async ({
  signedIn: page,
  stand,
  webCluster,
}) => {
  const dialog = page.getByRole("dialog");
  const alpha = stand.lab.host("alpha");
  const node = (await locate(stand, "alpha", "Web-Server"))[0] ?? "";
  const counted = () => webFailures(alpha, node);
  await page.goto(`${webCluster.url}/resources/Web-Server`);
  const details = page.getByRole("region", { name: "Overview" });
  await expect(details).toContainText("Failuresnone");

  await test.step("the cluster does what the preview says", async () => {
    await chooseCommand(page, "Action", /Initiate Failure/);
    await expect(dialog.getByText(`Web-Server restarts on ${node}, after its failure`)).toBeVisible();
    await seen(page, "fail-resource");
    await dialog.getByRole("button", { name: "Initiate Failure" }).click();
    await operationSucceeds(dialog, 90_000);
    await expect(dialog.getByText(`Web-Server now runs on ${node}`)).toBeVisible();
    await dialog.getByRole("button", { name: "Close" }).last().click();
    expect(await locate(stand, "alpha", "Web-Server")).toEqual([node]);
    // The monitor may find it failed too, while it is being restarted.
    await until("Pacemaker has counted it", 30, async () => (await counted()) > 0);
  });

  await test.step("the count stands at the resource, and can be forgotten for that node", async () => {
    const count = `${node}: ${await counted()}`;
    await expect(details.locator("[data-fail-counts]")).toContainText(count);
    await expect(page.locator("[data-row=Web-Server]")).toContainText(count);
    await seen(page, "fail-counts");
    await details.getByRole("button", { name: `Clean Up on ${node}` }).click();
    await commit(dialog, "Clean up failures");
    await expect(details).toContainText("Failuresnone");
    expect(await counted()).toBe(0);
  });

  await test.step("the cause of a failure is shown, and all failures of a cluster are cleared at once", async () => {
    // The clean-up probes it again, and a probe counts no failure.
    await alpha.run(["crm_resource", "--wait"]);
    await endNginx(stand.lab.host(node), "TERM");
    await until("its monitor has found it dead", 60, async () => (await counted()) > 0);
    const counts = details.locator("[data-fail-counts]");
    await expect(counts).toContainText(/(reported from outside|monitor): \S/, { timeout: 20_000 });
    await seen(page, "how-it-failed");
    await page.goto(webCluster.url);
    await chooseCommand(page, "Action", /Clean Up All Failures/);
    await commit(dialog, "Clean up all failures");
    await expect.poll(counted).toBe(0);
    await expect(await commandIn(page, "Action", /Clean Up All Failures/)).toHaveAttribute(
      "aria-disabled",
      "true",
    );
  });
});

test("in maintenance nothing is acted on and every screen says so; afterwards, failed resources are restarted", async ({
  signedIn: page,
  stand,
  webCluster,
}) => {
  test.setTimeout(240_000);
  const dialog = page.getByRole("dialog");
  const alpha = stand.lab.host("alpha");
  const url = webCluster.url;
  const begin = async (address: string) => {
    await page.goto(`${url}${address}`);
    await chooseCommand(page, "Action", /Begin Maintenance/);
    await commit(dialog, "Begin Maintenance");
  };

  await test.step("the whole cluster: a killed service stays dead until maintenance ends", async () => {
    await begin("");
    await expect(page.locator("[data-maintenance]")).toContainText("no node takes over");
    await seen(page, "maintenance");
    await page.goto(`${url}/groups/Web`);
    await expect(page.locator("[data-details=Web]")).toContainText("Unmanaged");
    await expect(page.locator("[data-readiness]")).toHaveAttribute("data-readiness", "no", {
      timeout: 20_000,
    });
    const owner = (await locate(stand, "alpha", "Web-Server"))[0] ?? "";
    const host = stand.lab.host(owner);
    await endNginx(host, "TERM");
    await page.goto(url);
    await page.locator("[data-maintenance]").getByRole("button", { name: "End Maintenance" }).click();
    await until("nginx runs again", 60, () => nginxRuns(host));
    await expect(page.locator("[data-maintenance]")).toBeHidden({ timeout: 20_000 });
    await waitHealthy(stand, webCluster);
  });

  await test.step("a node", async () => {
    await begin("/nodes/bravo");
    await expect(page.locator("[data-row=bravo]")).toContainText("Maintenance");
    expect(await alpha.run(["crm_mon", "-1"])).toMatch(/bravo: maintenance|maintenance: \[ bravo \]/i);
    await chooseCommand(page, "Action", "End Maintenance");
    await expect(page.locator("[data-row=bravo]")).toContainText("Up", { timeout: 30_000 });
  });
});

test("a group that is offline and in maintenance says so everywhere, is not acted on, and can be let out", async ({
  signedIn: page,
  stand,
  webCluster,
}) => {
  const clusterId = webCluster.id;
  const alpha = stand.lab.host("alpha");
  const url = webCluster.url;
  const notice = page.locator("[data-maintenance=webpair]");
  const onResources = () => alpha.run(["cibadmin", "--query", "--scope", "resources"]);
  const maintain = (on: boolean) =>
    stand.client.operate({ type: "group.maintenance", clusterId, group: "Web", on });

  await test.step("running: the notice is above every page, and readiness says no for that reason", async () => {
    await page.goto(`${url}/groups/Web`);
    await chooseCommand(page, "Action", /Begin Maintenance/);
    await commit(page.getByRole("dialog"), "Begin Maintenance");
    await page.goto(`${url}/networks`);
    await expect(notice).toContainText("not monitor or manage Web");
    await page.goto(`${stand.console.url}/`);
    await expect(notice).toBeVisible();
    await page.goto(`${url}/groups/Web`);
    await expect(page.locator("[data-readiness=no]")).toBeVisible();
    await expect(page.locator("[data-details=Web] [data-attention^=maintenance]")).toContainText("Web");
    await seen(page, "group-in-maintenance");
    await page.goto(`${url}/resources`);
    await expect(page.locator("[data-row=Web-Server]")).toContainText("Unmanaged");
  });

  await test.step("asked through the API, going offline is refused and not left for later", async () => {
    const asked = { type: "group.take-offline", clusterId, group: "Web" } as const;
    await expect(stand.client.operate(asked)).rejects.toThrow("in maintenance");
    expect(await onResources()).not.toContain('value="Stopped"');
    await maintain(false);
    await waitHealthy(stand, webCluster);
  });

  await test.step("offline: what belongs to it points there, and there it ends", async () => {
    await stand.client.operate({ type: "group.take-offline", clusterId, group: "Web" });
    await maintain(true);
    await page.goto(`${url}/resources/Web-Server`);
    await expect(notice).toBeVisible();
    await expect(await commandIn(page, "Action", "End Maintenance")).toHaveAttribute("aria-disabled", "true");
    await expect(await openedCommand(page, "Bring Online")).toHaveAttribute("aria-disabled", "true");
    await page.keyboard.press("Escape");
    await page.goto(`${url}/groups/Web`);
    await expect(notice).toBeVisible();
    await chooseCommand(page, "Action", "End Maintenance");
    await expect(notice).toBeHidden({ timeout: 30_000 });
    expect(await onResources()).not.toContain("maintenance");
    await stand.client.operate({ type: "group.bring-online", clusterId, group: "Web" });
    await waitHealthy(stand, webCluster);
  });
});
