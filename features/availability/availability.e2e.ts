import { seen } from "@/e2e/seen";
import { expect, locate, test, waitHealthy } from "@/e2e/stand";
import { OutageProbe } from "@/lab/stand/outage-probe";
import { until } from "@/lab/stand/until";
import { servedBy } from "@/lab/stand/web-page";

test.use({ checksServices: true });

test("a service is measured as its clients see it", async ({ signedIn: page, stand, webCluster }) => {
  test.setTimeout(480_000);
  const params = { id: webCluster.id };
  const home = webCluster.url;
  const card = page.getByRole("region", { name: "Web", exact: true });
  const dialog = page.getByRole("dialog");
  const whenIt = (status: "up" | "down") =>
    until(`Web is ${status}`, 30, async () => {
      const { services } = await stand.client.call("getAvailability", { params });
      return services.find((each) => each.group === "Web" && each.status === status);
    });
  const owner = async () => stand.lab.host((await locate(stand, "alpha", "Web-Server"))[0] ?? "");

  await test.step("measuring needs no set-up", async () => {
    await page.goto(home);
    await page.getByRole("treeitem", { name: "Monitoring" }).click();
    await page
      .getByRole("main")
      .getByRole("link", { name: /^Availability/ })
      .click();
    await expect(card.getByText("Answers now")).toBeVisible();
    await expect(card.locator("[data-percent]")).toHaveText("100 %");
  });

  await test.step("a crash is as long as another client measures, and leads to its incident", async () => {
    const lost = await owner();
    const probe = new OutageProbe(webCluster.address);
    try {
      await until("the client is served", 10, async () => probe.servedSince(0) > 0);
      await lost.crash();
      await servedBy(webCluster.address, lost.name === "alpha" ? "bravo" : "alpha");
      await expect(card.getByRole("link", { name: /^Incident/ })).toBeVisible();
    } finally {
      await probe.end();
    }
    const { outageMs, stalled } = await probe.end();
    const { downMs } = (await whenIt("up")).total;
    console.log(`down for ${downMs} ms; a client that asks every 10 ms: ${outageMs} ms`);
    // One interval, and the second that a connection may take.
    if (!stalled) expect(Math.abs(downMs - outageMs)).toBeLessThan(2100);
    await card.getByRole("link", { name: /^Incident/ }).click();
    await expect(page.getByText(`${lost.name} failed`).first()).toBeVisible();
    await waitHealthy(stand, webCluster);
  });

  await test.step("the time without a console is a gap", async () => {
    await stand.console.stop();
    const off = Date.now();
    await stand.console.start();
    await expect
      .poll(async () => (await whenIt("up")).gaps.some(({ from, to }) => from <= off && to > off))
      .toBe(true);
    await waitHealthy(stand, webCluster);
  });

  await test.step("a service behind a closed firewall needs attention; in a window it does not count", async () => {
    const { downMs } = (await whenIt("up")).total;
    const { id: window } = await stand.client.call("addMaintenanceWindow", { params, body: { minutes: 10 } });
    const host = await owner();
    const input =
      "table inet closed { chain in { type filter hook input priority 0; iifname eth0 tcp dport 80 drop; }; }\n";
    await host.run(["nft", "--file", "-"], { input });
    await page.goto(home);
    await expect(page.locator('[data-attention="service-silent:Web"]')).toBeVisible({ timeout: 60_000 });
    await seen(page, "service-silent");
    await page.getByRole("button", { name: "Show Availability" }).click();
    await expect(card.getByText("Does not answer")).toBeVisible();
    await host.run(["nft", "delete", "table", "inet", "closed"]);
    expect((await whenIt("up")).total.downMs).toBe(downMs);
    await stand.client.call("endMaintenanceWindow", { params: { ...params, window } });
    await expect(card.getByText("no, maintenance").first()).toBeVisible();
  });

  await test.step("a wrong port is not an outage", async () => {
    for (const [port, text] of [
      ["81", "Measuring starts with the first answer"],
      ["80", "Answers now"],
    ] as const) {
      await card.getByRole("button", { name: "Edit Check…" }).click();
      await dialog.getByLabel("Port").fill(port);
      await seen(page, "service-check");
      await dialog.getByLabel("Port").press("Enter");
      await expect(card.getByText(text)).toBeVisible();
    }
    await card.locator("[data-gaps] summary").click();
    await seen(page, "availability");
  });

  await test.step("the year is a report, and the page fits a phone in Chinese", async () => {
    await page.getByRole("button", { name: "Year", exact: true }).click();
    await expect(card.getByText("Figures per month")).toBeVisible();
    const download = page.waitForEvent("download");
    await page.getByRole("button", { name: /^Save/ }).click();
    const file = test.info().outputPath("report.html");
    await (await download).saveAs(file);
    await page.getByRole("button", { name: "Print Report" }).click();
    await page.getByRole("button", { name: "Language: 中文" }).click();
    await expect(card.getByText("当前有响应")).toBeVisible();
    await seen(page, "availability-zh");
    await page.setViewportSize({ width: 390, height: 800 });
    await expect(card.getByText("当前有响应")).toBeVisible();
    await seen(page, "availability-phone");
    await page.setViewportSize({ width: 900, height: 1100 });
    await page.goto(`file://${file}`);
    await expect(page.locator("body")).toContainText(/Outages.*Incident \d+.*Gaps in the measurement/s);
    await seen(page, "availability-report");
  });
});
