import { readFile } from "node:fs/promises";
import { chooseCommand } from "@/e2e/menus";
import { operationSucceeds } from "@/e2e/operation-succeeds";
import { seen } from "@/e2e/seen";
import { expect, test, waitHealthy, webNodes } from "@/e2e/stand";
import { OutageProbe } from "@/lab/stand/outage-probe";

/** Names of the fonts in a PDF, without the tag of the part that is embedded. */
const fontsOf = (pdf: Buffer) =>
  [
    ...new Set(
      [...pdf.toString("latin1").matchAll(/\/BaseFont \/(?:[A-Z]{6}\+)?([\w-]+)/g)].map(([, name]) => name),
    ),
  ].sort();

test("a service is killed in a drill: refused without a standby, then measured, judged, reported and kept", async ({
  signedIn: page,
  stand,
  webCluster,
}) => {
  const clusterId = webCluster.id;
  const home = webCluster.url;
  const dialog = page.getByRole("dialog");
  const [owner, other] = await webNodes(stand);
  const pid = async () => (await stand.lab.host(owner).run(["cat", "/run/nginx.pid"])).trim();
  const plan = {
    failure: { kind: "service-killed" as const, resource: "Web-Server" },
    probes: [{ group: "Web", address: webCluster.address, port: 80 }],
    promisedMs: 1000,
  };

  await test.step("while the standby is drained the dialog says so, and the console refuses", async () => {
    const before = await pid();
    await stand.client.operate({ type: "node.drain", clusterId, node: other });
    try {
      await page.goto(`${home}/groups/Web`);
      await expect(page.locator("[data-live=live]")).toBeVisible();
      await chooseCommand(page, "Drill", "Start Drill…");
      await expect(dialog.getByText(`${other} is not up`)).toBeVisible({ timeout: 30_000 });
      await expect(dialog.getByRole("button", { name: "Start Drill" })).toBeDisabled();
      await seen(page, "drill-refused");
      await page.keyboard.press("Escape");
      await expect(stand.client.operate({ type: "drill.run", clusterId, plan })).rejects.toThrow(/not ready/);
      expect(await pid()).toBe(before);
    } finally {
      await stand.client.operate({ type: "node.resume", clusterId, node: other });
    }
    await waitHealthy(stand, webCluster);
  });

  await test.step("it runs from the screen; what it measures is what another client sees", async () => {
    const before = await pid();
    await page.goto(`${home}/drills`);
    await page.getByRole("button", { name: "Start Drill…" }).click();
    await dialog.getByLabel(/^Outage limit/).fill("30000");
    await expect(dialog.getByText("The cluster is ready for this drill.")).toBeVisible({ timeout: 30_000 });
    await expect(dialog.getByLabel(/^Port of Web/)).toHaveValue("80");
    await seen(page, "drill-start");
    const probe = new OutageProbe(webCluster.address);
    await dialog.getByRole("button", { name: "Start Drill" }).click();
    await operationSucceeds(dialog, 90_000);
    const { outageMs } = await probe.end();
    expect(await pid()).not.toBe(before);
    await dialog.getByRole("button", { name: "Show Result" }).click();
    await expect(page.locator("[data-verdict]").first()).toHaveText(/Passed|Inconclusive/);
    const told = Number(await page.locator("tr[data-outage-ms]").getAttribute("data-outage-ms"));
    expect(told).toBeGreaterThan(50);
    expect(Math.abs(told - outageMs)).toBeLessThan(Math.max(500, outageMs / 4));
    await expect(page.locator("[data-phase=serving]")).not.toHaveAttribute("data-ms", "", {
      timeout: 20_000,
    });
    await seen(page, "drill-result");
    const counted = await stand.lab
      .host(owner)
      .run(["crm_failcount", "--query", "-r", "Web-Server", "-N", owner]);
    expect(counted).toContain("value=0");
  });

  await test.step("the report is a page of its own; printed from the console it looks the same", async () => {
    const saved = page.waitForEvent("download");
    await page.getByRole("button", { name: "Save Report" }).click();
    const html = await readFile(await (await saved).path(), "utf8");
    for (const words of [
      "A service is killed: Web-Server",
      webCluster.address,
      "30",
      "Serving again",
      "Wait until the cluster has recovered",
    ])
      expect(html).toContain(words);
    const report = await page.context().newPage();
    await report.setContent(html);
    const paper = await report.pdf({ path: test.info().outputPath("saved.pdf") });
    await report.close();

    // The browser's own dialog cannot be used by a test: its frame stays, and is printed alone.
    await page.addInitScript(() => {
      window.print = () => undefined;
    });
    await page.reload();
    await page.getByRole("button", { name: "Print", exact: true }).click();
    const frame = page.locator("iframe[data-report]");
    await expect(frame.contentFrame().locator("h1")).toContainText("A service is killed");
    await frame.evaluate((element: HTMLIFrameElement) => {
      for (const each of document.body.children) if (each !== element) (each as HTMLElement).hidden = true;
      element.hidden = false;
      element.setAttribute("style", "position:fixed;inset:0;width:100%;height:100%;border:0");
    });
    const line = frame.contentFrame().locator("td").first();
    await expect(line).toHaveCSS("border-bottom-style", "solid");
    await page.screenshot({ path: test.info().outputPath("drill-printed.png") });
    // Printed, the frame goes.
    const printed = await page.pdf({ path: test.info().outputPath("printed.pdf") });
    expect(fontsOf(printed)).toEqual(fontsOf(paper));
    await page.reload();
  });

  await test.step("the history has both, with a chart", async () => {
    await page.getByRole("link", { name: "All drills" }).click();
    await expect(page.getByTestId("outage-chart").locator("canvas")).toBeVisible();
    const rows = page.getByRole("table").getByRole("row");
    await expect(rows.filter({ hasText: "Refused" }).first()).toBeVisible();
    await expect(rows.filter({ hasText: /Passed|Inconclusive/ }).first()).toBeVisible();
    await seen(page, "drills");
  });
});
