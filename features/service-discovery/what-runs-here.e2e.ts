import { seen } from "@/e2e/seen";
import { expect, test } from "@/e2e/stand";
import { notesLedger, setUpNotes } from "@/lab/plain-server/notes";
import { SHOP_PASSWORD, setUpShop, shopLedger } from "@/lab/plain-server/shop";
import { setUpTickets, TICKETS_TOKEN, ticketsLedger } from "@/lab/plain-server/tickets";
import { joinServers } from "@/lab/stand/join-servers";
import { makeWebCluster } from "@/lab/stand/stand";

test.use({ standName: "discovery", labOptions: { servers: 3, clusterPackages: ["bravo", "charlie"] } });

const SLOW = { timeout: 60_000 };
const TAB = { name: "What runs here" };

test("a joined server lists the services that were set up by hand", async ({ signedIn: page, stand }) => {
  test.setTimeout(600_000);
  const host = stand.lab.host("alpha");
  const id = (await joinServers(stand.client, [host])).get("alpha") ?? "";
  const pane = page.getByRole("region", TAB);
  const row = (start: string) => page.locator(`[data-service^="${start}"]`);
  const toggle = (start: string) => row(start).locator("[aria-expanded]").click(SLOW);
  const refresh = () => pane.getByRole("button", { name: "Refresh" }).click();

  await test.step("a blank server has only system services, which are folded away", async () => {
    await page.goto(`${stand.console.url}/servers/${id}`);
    await page.getByRole("tab", TAB).click();
    await expect(pane).toContainText("No application runs on this server", SLOW);
    await expect(row("understudy-agent")).toBeHidden();
    await pane.getByText("System services").click();
    await expect(row("understudy-agent")).toBeVisible();
    await seen(page, "blank");
    await pane.getByText("System services").click();
  });

  for (const setUp of [setUpShop, setUpTickets, setUpNotes]) await setUp(host);
  for (const ledger of [shopLedger, ticketsLedger, notesLedger]) {
    expect(await ledger.write(host.addresses.public, 7)).toBe(true);
    expect(await ledger.list(host.addresses.public)).toEqual([7]);
  }

  await test.step("Refresh finds each with its data", async () => {
    await refresh();
    await expect(pane.locator("[data-service]:visible")).toHaveText(
      [/^MariaDB/, /^nginx/, /^notes/, /^PHP-FPM/, /^Ticket desk/],
      SLOW,
    );
    await seen(page, "services");
    const shown = {
      php: [
        /\/var\/www\/shop\/uploads \d.* also used by nginx/,
        /Talks toMariaDB/,
        /\/etc\/cron\.d\/shop/,
        /php[\d.]+-mysql/,
      ],
      tickets: [/\/opt\/tickets\/data \d.* SQLite/, /desk-report\.timer/, /8081\/tcp/],
      "podman:notes": [/volumes\/notes-data\/_data \d/, /localhost\/notes:1/, /8082\/tcp/],
    };
    for (const [service, texts] of Object.entries(shown)) {
      await toggle(service);
      for (const text of texts) await expect.soft(row(service)).toContainText(text);
    }
    await expect.soft(pane).not.toContainText("to check");
    await page.setViewportSize({ width: 1440, height: 2400 });
    await seen(page, "details");
  });

  await test.step("it changes no file and reveals no secret", async () => {
    await host.run(["touch", "/run/before"]);
    const answer = JSON.stringify(await stand.client.call("listServerServices", { params: { id } }));
    for (const secret of [SHOP_PASSWORD, TICKETS_TOKEN]) expect(answer).not.toContain(secret);
    const changed = ["-type", "f", "-cnewer", "/run/before", "-not", "-name", "reports.txt"];
    expect(await host.run(["find", "/etc", "/opt/tickets", "/var/www", ...changed])).toBe("");
  });

  await test.step("it fits a phone, in Chinese", async () => {
    await page.context().addCookies([{ name: "understudy-language", value: "zh", url: stand.console.url }]);
    await page.emulateMedia({ colorScheme: "dark" });
    await page.setViewportSize({ width: 390, height: 1200 });
    await host.run(["busybox", "httpd", "-p", "7071", "-h", "/srv"]);
    await page.reload();
    await page.getByRole("tab", { name: "运行中的服务" }).click();
    await toggle("tickets");
    await expect(page.getByText("端口 7071")).toBeVisible();
    await seen(page, "phone");
  });
});

test("a node marks what the cluster runs, and says when its agent is silent", async ({
  signedIn: page,
  stand,
}) => {
  test.setTimeout(300_000);
  const { id } = await makeWebCluster(stand, { name: "pair", hosts: ["bravo", "charlie"], fastAgents: true });
  const [owner = ""] = (await stand.client.state()).clusters[id]?.groups.Web?.nodes ?? [];
  await page.goto(`${stand.console.url}/clusters/${id}/nodes/${owner}`);
  await page.getByRole("tab", TAB).click();
  const pane = page.getByRole("region", TAB);
  await expect(pane.locator("[data-service]:visible")).toHaveText(
    [/^nginx.*80\/tcp.*Run by the cluster/],
    SLOW,
  );
  await stand.lab.host(owner).run(["systemctl", "stop", "understudy-agent"]);
  await pane.getByRole("button", { name: "Refresh" }).click();
  await expect(pane.getByRole("alert")).toContainText("agent", SLOW);
  await seen(page, "node");
});
