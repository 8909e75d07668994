import { chooseCommand } from "@/e2e/menus";
import { closeWhenDone, commit } from "@/e2e/operation-succeeds";
import { seen } from "@/e2e/seen";
import { expect, goBack, revisionOf, test, waitHealthy, webNodes } from "@/e2e/stand";
import { addNode, evictNode } from "@/lab/stand/cluster-commands";
import { servedBy } from "@/lab/stand/web-page";

test("a second web server runs beside the first, which goes on, and cannot have its configuration", async ({
  signedIn: page,
  stand,
  webCluster,
}) => {
  test.setTimeout(300_000);
  const { lab } = stand;
  const dialog = page.getByRole("dialog");
  const next = dialog.getByRole("button", { name: "Next" });
  const address = webCluster.address.replace(/\d+$/, "160");
  const first = await revisionOf(stand, webCluster);
  const [owner, other] = await webNodes(stand);
  const hosts = [lab.host("alpha"), lab.host("bravo")];
  const write = (path: string, text: (host: string) => string) =>
    Promise.all(hosts.map((host) => host.writeFile(path, text(host.name))));
  const process = () => lab.host(owner).run(["cat", "/run/nginx.pid"]);
  const started = await process();

  await page.goto(webCluster.url);
  await chooseCommand(page, "File", /New Application/);
  await dialog.getByLabel("Application name").fill("Shop");
  await next.click();

  await test.step("an address that no host can have is refused at its field", async () => {
    const field = dialog.getByLabel("Address for its clients");
    for (const last of ["0", "255"]) {
      await field.fill(address.replace(/\d+$/, last));
      await expect(dialog.getByText(/^Not an address of this network/).first()).toBeVisible();
      await expect(next).toBeDisabled();
    }
    await field.fill(address);
    await expect(next).toBeEnabled({ timeout: 30_000 });
    await next.click();
  });

  const file = dialog.getByLabel("Configuration file");
  await test.step("it gets a configuration of its own, which is missing on both nodes", async () => {
    await expect(file).toHaveValue("/etc/nginx/shop.conf");
    await expect(dialog.getByText(/^\/etc\/nginx\/shop.conf does not exist on (alpha|bravo)/)).toHaveCount(
      2,
      {
        timeout: 60_000,
      },
    );
    await seen(page, "application-file-missing");
    await file.fill("/etc/nginx/nginx.conf");
    await expect(dialog.getByText("Web already uses /etc/nginx/nginx.conf.").first()).toBeVisible();
    await expect(next).toBeDisabled();
    await file.fill("/etc/nginx/shop.conf");
  });

  await test.step("a copy with the first one's PID file is noticed", async () => {
    const copied = await hosts[0]?.run(["cat", "/etc/nginx/nginx.conf"]);
    const example = (await dialog.locator("pre").textContent({ timeout: 30_000 })) ?? "";
    await write("/etc/nginx/shop.conf", () => copied ?? "");
    await expect(dialog.getByText(/uses the PID file of Web/)).toBeVisible({ timeout: 60_000 });
    for (const host of hosts) await host.run(["mkdir", "-p", "/var/www/shop"]);
    await write("/var/www/shop/index.html", (name) => `served by ${name}\n`);
    await write("/etc/nginx/shop.conf", () => example);
    await expect(dialog.getByText("Every node accepts these settings.")).toBeVisible({ timeout: 60_000 });
    await next.click();
  });

  await test.step("both serve, each on its node", async () => {
    await dialog.getByLabel(other, { exact: true }).check();
    await commit(dialog, "Create", 120_000);
    await servedBy(address, other);
    await servedBy(webCluster.address, owner);
    expect(await process()).toBe(started);
  });

  await goBack(stand, webCluster, first);
  await waitHealthy(stand, webCluster);
});

test("going back to a revision from before a node joined keeps its fencing", async ({
  signedIn: page,
  stand,
  webCluster,
}) => {
  test.setTimeout(420_000);
  const { client, lab } = stand;
  const dialog = page.getByRole("dialog");
  const { id: clusterId } = webCluster;
  const charlie = lab.host("charlie");
  const before = await revisionOf(stand, webCluster);

  await addNode(client, clusterId, charlie, { seconds: 180 });

  await page.goto(`${stand.console.url}/clusters/${clusterId}`);
  await chooseCommand(page, "View", /Revisions/);
  const back = dialog.getByRole("button", { name: "Go Back to This Revision" });
  // The button must be disabled until the preview is shown, so the preview's request is held back here.
  let sendPreview = () => {};
  const looked = new Promise<void>((resolve) => {
    sendPreview = resolve;
  });
  await page.route(/\/previews$/, (route) => looked.then(() => route.continue()));
  await dialog
    .getByRole("radio")
    .nth((await revisionOf(stand, webCluster)) - before)
    .check();
  await expect(back).toBeDisabled();
  sendPreview();
  await expect(dialog.getByText(/The current fencing settings are kept/)).toBeVisible({ timeout: 30_000 });
  await seen(page, "go-back-over-join");
  await back.click();
  await closeWhenDone(dialog);
  expect(await lab.host("alpha").run(["stonith_admin", "--list", "charlie"])).toContain("power-switch");

  await waitHealthy(stand, webCluster);
  await evictNode(client, clusterId, "charlie", { seconds: 180 });
});
