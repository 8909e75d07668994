import { chooseCommand } from "@/e2e/menus";
import { commit } from "@/e2e/operation-succeeds";
import { seen } from "@/e2e/seen";
import { expect, locate, test } from "@/e2e/stand";
import { until } from "@/lab/stand/until";
import { groupAddress } from "@/lab/stand/web-cluster";
import { fetchPage } from "@/lab/stand/web-page";

test("a group with an address and a web server is made through the dialogs, taken offline, and deleted", async ({
  signedIn: page,
  stand,
  webCluster,
}) => {
  const address = groupAddress(stand.lab, 1);
  const dialog = page.getByRole("dialog");
  await page.goto(`${webCluster.url}/groups`);
  await chooseCommand(page, "File", "New Group…");
  await dialog.getByLabel("Name").fill("Shop");
  await dialog.getByLabel("Description").fill('网店 "><script>alert(1)</script>');
  await expect(dialog.getByLabel("Maximum failovers")).toHaveValue("10");
  await dialog.getByLabel("Maximum failovers").fill("7");
  await seen(page, "new-group");
  await dialog.getByRole("button", { name: "Create", exact: true }).click();
  await dialog.getByRole("button", { name: /New Resource in This Group/ }).click({ timeout: 30_000 });

  await dialog.getByLabel("Name").fill("Shop-Address");
  await dialog.getByRole("radio", { name: "ocf:heartbeat:IPaddr2" }).check();
  await dialog.getByLabel(/^IP address/).fill(address);
  await seen(page, "new-resource");
  await commit(dialog, "Create");

  const owner = await until(
    "Shop-Address runs",
    20,
    async () => (await locate(stand, "alpha", "Shop-Address"))[0],
  );
  expect(await stand.lab.host(owner).run(["ip", "-brief", "address"])).toContain(`${address}/`);
  await expect(page.getByRole("row").filter({ hasText: "Shop" }).first()).toContainText("Online");
  await expect(page.getByText('网店 "><script>alert(1)</script>').first()).toBeVisible();
  // Kept for the empty group, and told to the nodes with its first resource.
  expect(await stand.lab.host("alpha").run(["cibadmin", "--query"])).toMatch(
    /name="understudy-failover-threshold" value="7"/,
  );
  const web = (await locate(stand, "alpha", "Web-Server"))[0];
  if (web === owner) expect(await fetchPage(address)).toBe(`served by ${owner}`);

  await test.step("a resource agent's refusal is shown, and nothing is made", async () => {
    await page.goto(`${webCluster.url}/groups/Shop`);
    await chooseCommand(page, "File", /New Resource/);
    await dialog.getByLabel("Name").fill("Broken");
    await dialog.getByRole("radio", { name: "ocf:heartbeat:IPaddr2" }).check();
    await dialog.getByLabel(/^IP address/).fill(webCluster.address);
    await expect(dialog.getByText(`Web already uses ${webCluster.address}.`)).toBeVisible();
    await expect(dialog.getByRole("button", { name: "Create", exact: true })).toBeDisabled();
    await dialog.getByRole("radio", { name: "ocf:heartbeat:nginx" }).check();
    await dialog.getByLabel(/^Configuration file/).fill("/etc/nginx/none.conf");
    await dialog.getByRole("button", { name: "Create", exact: true }).click();
    await expect(dialog.getByText(/none.conf does not exist on (alpha|bravo)/).first()).toBeVisible({
      timeout: 30_000,
    });
    await seen(page, "new-resource-refused");
    const cib = await stand.lab.host("alpha").run(["cibadmin", "--query"]);
    expect(cib).not.toContain("Broken");
    await dialog.getByRole("button", { name: "Back" }).click();
    await expect(dialog.getByLabel(/^Configuration file/)).toHaveValue("/etc/nginx/none.conf");
    await dialog.getByRole("button", { name: "Cancel" }).click();
  });

  await test.step("taken offline and deleted again", async () => {
    await page.goto(`${webCluster.url}/resources/Shop-Address`);
    await chooseCommand(page, "Action", /Delete/);
    await commit(dialog, "Delete resource");
    expect(await stand.lab.host("alpha").run(["cibadmin", "--query", "--scope", "resources"])).not.toContain(
      "Shop",
    );
    expect(await fetchPage(address)).toBeUndefined();
    // The empty group still exists in the console, and other tests use its name.
    await stand.client.operate({ type: "group.delete", clusterId: webCluster.id, group: "Shop" });
  });
});
