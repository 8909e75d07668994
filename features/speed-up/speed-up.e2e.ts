// Long test: it reconfigures a running cluster, and crashes a node.
// Runs alone: beside a busy lab, the power switch is too slow for a delay in milliseconds.
import { operationSucceeds } from "@/e2e/operation-succeeds";
import { seen } from "@/e2e/seen";
import { expect, test } from "@/e2e/stand";
import { nginxPid } from "@/lab/stand/nginx";
import { until } from "@/lab/stand/until";
import { fetchPage } from "@/lab/stand/web-page";
import { headStartNeededMs, isFastDevice } from "@/protocol/head-start";

test.use({ standName: "speed-up", labOptions: { servers: 2 } });

test("an existing cluster gets faster settings only by choice, and keeps serving", async ({
  signedIn: page,
  stand,
  webCluster,
}) => {
  test.setTimeout(300_000);
  const { id: clusterId, address } = webCluster;
  const dialog = page.getByRole("dialog");
  const alpha = stand.lab.host("alpha");
  const webServers = () => Promise.all(stand.lab.hosts.map(nginxPid));
  const running = await webServers();
  await until("the power switch answers its test quickly", 90, async () => {
    await stand.client.operate({ type: "fencing.test", clusterId, device: "power-switch" });
    const tested = (await stand.client.state()).clusters[clusterId]?.fencing.devices["power-switch"]?.test;
    return tested && isFastDevice(headStartNeededMs(tested) ?? Number.NaN);
  });

  await page.goto(`${stand.console.url}/clusters/${clusterId}`);
  const line = page.getByText(/could make failover faster/);
  await expect(line).toContainText("4 settings", { timeout: 20_000 });
  await seen(page, "speed-up-line");
  await page.getByRole("button", { name: "Speed Up Failover…" }).click();
  const timing = dialog.getByRole("checkbox", { name: "Declare a silent node lost after 1.25 s" });
  await expect(timing).not.toBeChecked();
  await timing.check();
  await expect(dialog).toContainText("Days so far: 0.");
  await expect(dialog).toContainText("totem.consensus", { timeout: 20_000 });
  await seen(page, "speed-up");
  await dialog.getByRole("button", { name: "Apply" }).click();
  await operationSucceeds(dialog, 120_000);
  await dialog.getByRole("button", { name: "Close" }).last().click();
  await expect(line).toHaveCount(0);

  expect(await alpha.run(["corosync-cmapctl", "-g", "runtime.config.totem.consensus"])).toMatch(/= 200$/m);
  const cib = await alpha.run(["cibadmin", "--query", "--scope", "configuration"]);
  for (const setting of ["alpha:2000ms", "understudy-detection", "network-watch.Web"])
    expect(cib).toContain(setting);
  expect(await webServers()).toEqual(running);

  const isOnAlpha = (await fetchPage(address)) === "served by alpha";
  await stand.lab.host(isOnAlpha ? "alpha" : "bravo").crash();
  await expect
    .poll(() => fetchPage(address), { timeout: 60_000 })
    .toBe(`served by ${isOnAlpha ? "bravo" : "alpha"}`);
});
