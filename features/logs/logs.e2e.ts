import { seenInEveryLook } from "@/e2e/every-look";
import { chooseCommand } from "@/e2e/menus";
import { closeWhenDone } from "@/e2e/operation-succeeds";
import { Person } from "@/e2e/person";
import { seen } from "@/e2e/seen";
import { expect, test, waitHealthy } from "@/e2e/stand";
import { endNginx } from "@/lab/stand/nginx";
import { until } from "@/lab/stand/until";
import { fetchPage } from "@/lab/stand/web-page";

const CONFIGURATION = "/etc/nginx/nginx.conf";

test("a service that a wrong configuration keeps down tells why on the screen, on every node", async ({
  signedIn: page,
  stand,
  webCluster,
}) => {
  test.setTimeout(300_000);
  const hosts = ["alpha", "bravo"].map((name) => stand.lab.host(name));
  const alpha = stand.lab.host("alpha");
  const base = webCluster.url;
  const person = new Person(page);
  const item = person.item("group-down:Web");
  const message = 'unknown directive "gzipp" in /etc/nginx/nginx.conf';

  await test.step("nginx can start nowhere", async () => {
    for (const host of hosts) await host.run(["sed", "-i", "s/^http {/http {\\n  gzipp on;/", CONFIGURATION]);
    for (const host of hosts) await endNginx(host).catch(() => "it does not run there");
    await until("Web-Server failed on both nodes", 90, async () => {
      const said = await alpha.run(["crm_mon", "--one-shot"]);
      return hosts.every(({ name }) => said.includes(`Web-Server start on ${name} returned`));
    });
  });

  await test.step("the dashboard is red, also in Chinese and on a phone", async () => {
    await page.goto(stand.console.url);
    await expect(item).toContainText("Web is down: Web-Server failed on alpha, bravo", { timeout: 90_000 });
    await expect(item).toHaveAttribute("data-level", "down");
    await expect(page.locator("[data-cluster=webpair] [data-state=down]").first()).toBeVisible();
    await expect(page.getByText("Degraded")).toHaveCount(0);
    const { state, survives, groups } = (await stand.client.state()).clusters[webCluster.id] ?? {};
    expect([state, survives, groups?.Web?.state]).toEqual(["down", 0, "failed"]);
    await page.setViewportSize({ width: 390, height: 844 });
    await expect(item.getByRole("button", { name: "Clean Up and Start Web" })).toBeInViewport();
    await seenInEveryLook(page, { "service-down": stand.console.url });
  });

  await test.step("an acknowledged item is folded at the end, and comes back on demand", async () => {
    await item.getByRole("button", { name: "Acknowledge…" }).click();
    const dialog = page.getByRole("dialog");
    await dialog.getByLabel(/Reason for not acting now/).fill("The web team repairs the file");
    await seen(page, "acknowledge");
    await dialog.getByRole("button", { name: "Acknowledge", exact: true }).click();
    await expect(item).toBeHidden();
    await page.getByText("Acknowledged (1)").click();
    await expect(item).toContainText("admin: The web team repairs the file");
    await item.getByRole("button", { name: "Show Again" }).click();
    await expect(page.locator("[data-acknowledged]")).toHaveCount(0);
  });

  await test.step("Show Log begins with nginx's own message, and says whether the configuration is right now", async () => {
    await person.cure("group-down:Web", "show-log");
    await expect(page.getByText(message).first()).toBeVisible({ timeout: 30_000 });
    await page.goto(`${base}/resources/Web-Server`);
    await chooseCommand(page, "Action", /Show Log/);
    await expect(page).toHaveURL(/\/logs\?resource=Web-Server$/);
    const failed = page.getByRole("region", { name: "Failed operations" });
    for (const node of ["alpha", "bravo"]) {
      await expect(failed.locator(`[data-failed="Web-Server ${node}"]`)).toContainText(message, {
        timeout: 30_000,
      });
      await expect(failed.locator(`[data-configuration="${node} wrong"]`)).toContainText(message);
    }
    const lines = page.getByRole("table", { name: "Log lines" });
    // The end of nginx may have been an error line before it.
    await expect(lines.locator("[data-level=error]", { hasText: message }).first()).toBeVisible();
    await seen(page, "log-resource");
  });

  await test.step("filters are in the address, and a reader of it sees the same", async () => {
    await page.getByLabel("Node", { exact: true }).selectOption("bravo");
    await page.getByRole("searchbox", { name: "Text" }).fill("gzipp");
    await expect(page).toHaveURL(/node=bravo&text=gzipp$/);
    await page.reload();
    const rows = page.getByRole("table", { name: "Log lines" }).locator("tbody tr");
    await expect(rows.first()).toContainText(message, { timeout: 30_000 });
    for (const text of await rows.allTextContents()) expect(text).toContain("bravo");
  });

  await test.step("it follows what comes", async () => {
    await page.goto(`${base}/logs`);
    await page.getByRole("button", { name: "Follow" }).click();
    await expect(page.locator("[data-log-lines]")).toBeVisible({ timeout: 30_000 });
    const attribute = ["attrd_updater", "--name", "comes-while-it-follows"];
    await alpha.run([...attribute, "--update", "1"]);
    await expect(page.getByRole("table", { name: "Log lines" })).toContainText("comes-while-it-follows", {
      timeout: 20_000,
    });
    await alpha.run([...attribute, "--delete"]);
  });

  await test.step("the support bundle says what it contains before it is made", async () => {
    await page.getByRole("button", { name: "Support Bundle" }).click();
    const bundle = page.getByRole("region", { name: "Support bundle" });
    await expect(bundle).toContainText("the logs of all nodes");
    await seen(page, "log-cluster");
    const coming = page.waitForEvent("download");
    await bundle.getByRole("link", { name: "Download the support bundle" }).click();
    expect((await coming).suggestedFilename()).toMatch(/^webpair-support-.*\.zip$/);
  });

  await test.step("in Chinese, and on a phone", async () => {
    await page.goto(`${base}/logs?resource=Web-Server`);
    await page.getByRole("button", { name: "中文" }).click();
    await expect(page.getByRole("region", { name: "失败的操作" })).toContainText(message, {
      timeout: 30_000,
    });
    await expect(page.locator("[data-configuration]").first()).toBeVisible({ timeout: 30_000 });
    await seen(page, "log-resource-zh");
    await page.setViewportSize({ width: 390, height: 844 });
    await page.screenshot({ path: test.info().outputPath("log-resource-390.png") });
    await page.setViewportSize({ width: 1280, height: 800 });
    await page.goto(`${base}/groups/Web`);
    await chooseCommand(page, "文件", /新建资源/);
    const dialog = page.getByRole("dialog");
    await dialog.getByRole("searchbox").fill("数据库");
    await dialog.getByRole("radio", { name: "ocf:heartbeat:pgsql" }).check();
    await expect(dialog.getByLabel("数据目录")).toBeVisible({ timeout: 30_000 });
    await seen(page, "new-database-zh");
    await page.keyboard.press("Escape");
    await page.goto(`${base}/groups/Web`);
    await page
      .getByRole("button", { name: /English|EN/ })
      .first()
      .click();
  });

  await test.step("New Resource finds everyday words and asks three things of a database first", async () => {
    await chooseCommand(page, "File", /New Resource/);
    const dialog = page.getByRole("dialog");
    await dialog.getByRole("searchbox").fill("service");
    await expect(dialog.getByRole("radio", { name: "systemd:nginx" })).toBeVisible();
    await expect(dialog.getByRole("radio", { name: /emergency|pacemaker|corosync|understudy/ })).toHaveCount(
      0,
    );
    await dialog.getByRole("searchbox").fill("database");
    await dialog.getByRole("radio", { name: "ocf:heartbeat:pgsql" }).check();
    await expect(dialog.getByLabel("Data directory")).toBeVisible({ timeout: 30_000 });
    await expect(dialog.getByLabel("monitor_password")).toBeHidden();
    await seen(page, "new-database");
    await page.keyboard.press("Escape");
  });

  await test.step("repaired, the configuration is shown as valid before anything is started", async () => {
    for (const host of hosts) await host.run(["sed", "-i", "/gzipp on;/d", CONFIGURATION]);
    await page.goto(`${base}/logs?resource=Web-Server`);
    for (const node of ["alpha", "bravo"])
      await expect(page.locator(`[data-configuration="${node} valid"]`)).toBeVisible({ timeout: 30_000 });
  });

  await test.step("one click starts the service again", async () => {
    await person.open(stand.console.url);
    await person.cure("group-down:Web", "bring-online");
    await closeWhenDone(page.getByRole("dialog"), 120_000);
    expect(await until("clients get the page", 30, () => fetchPage(webCluster.address))).toMatch(/served by/);
    await expect(item).toHaveCount(0);
    await waitHealthy(stand, webCluster);
  });
});
