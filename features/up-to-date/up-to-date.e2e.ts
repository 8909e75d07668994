// Runs alone: beside a busy lab, the power switch is too slow for a delay in milliseconds.

import { commit } from "@/e2e/operation-succeeds";
import { seen } from "@/e2e/seen";
import { expect, test } from "@/e2e/stand";
import { changeDefinition } from "@/lab/stand/cluster-commands";
import { nginxPid } from "@/lab/stand/nginx";
import { makeWebCluster } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";
import { fetchPage, servedBy } from "@/lab/stand/web-page";
import { headStartNeededMs, isFastDevice } from "@/protocol/head-start";

test.use({ standName: "up-to-date", labOptions: { servers: 2 } });

const SERVER_OF_0_1_0 = `<primitive id="Web-Server" class="ocf" provider="understudy" type="nginx">
  <operations><op id="Web-Server.monitor" name="monitor" interval="5s" timeout="60s"/></operations>
</primitive>`;

test("a cluster of an earlier release is brought up to date, and keeps serving", async ({
  signedIn: page,
  stand,
}) => {
  test.setTimeout(400_000);
  const { lab, client } = stand;
  const made = await makeWebCluster(stand, { name: "pair", hosts: ["alpha", "bravo"], fastAgents: true });
  const { id: clusterId, address } = made;
  const cluster = async () => (await client.state()).clusters[clusterId];
  const dialog = page.getByRole("dialog");
  const row = page.getByRole("main").getByText(/Some settings are out of date/);
  const alpha = lab.host("alpha");
  const cib = () => alpha.run(["cibadmin", "--query", "--scope", "configuration"]);
  const webServers = () => Promise.all(lab.hosts.map(nginxPid));
  const running = await webServers();
  await until("the power switch answers its test quickly", 90, async () => {
    await client.operate({ type: "fencing.test", clusterId, device: "power-switch" });
    const tested = (await cluster())?.fencing.devices["power-switch"]?.test;
    return tested && isFastDevice(headStartNeededMs(tested) ?? Number.NaN);
  });

  await test.step("a group from the API has the defaults; without them it is not protected", async () => {
    const rules = [...(await cib()).matchAll(/<rsc_location[^>]* id="([^"]+)"/g)].map(([, id = ""]) => id);
    expect(rules.map((id) => id.split(".")[0]).sort()).toEqual(["failover-limit", "network-watch"]);
    const group = await alpha.run(["cibadmin", "--query", "--xpath", "//group[@id='Web']"]);
    const xml = group.replace(/<primitive id="Web-Server".*<\/primitive>/s, SERVER_OF_0_1_0);
    await changeDefinition(client, clusterId, [
      ...rules.map((id) => ({ type: "remove-element", section: "constraints", id }) as const),
      { type: "set-element", section: "resources", id: "Web", xml },
    ]);
    await page.goto(`${stand.console.url}/clusters/${clusterId}`);
    await expect(row).toHaveCount(1, { timeout: 20_000 });
    expect((await cluster())?.verdicts.Web).toMatchObject({ answer: "no" });
    await seen(page, "outdated-row");
  });

  await test.step("one button updates the settings, but for one that is kept", async () => {
    await page.getByRole("button", { name: "Bring Up to Date…" }).first().click();
    await expect(dialog.getByRole("checkbox", { name: /Web: no failover when the owner/ })).toBeChecked();
    await dialog.getByRole("checkbox", { name: /Web: no failover limit/ }).uncheck();
    await dialog.getByRole("checkbox", { name: "Keep this setting and stop the warning" }).check();
    const timing = dialog.getByRole("checkbox", { name: "Declare a silent node lost after 1.25 s" });
    await expect(timing).not.toBeChecked();
    await timing.check();
    await expect(dialog).toContainText("Days so far: 0.");
    await expect(dialog).toContainText("totem.consensus", { timeout: 20_000 });
    await seen(page, "bring-up-to-date");
    await commit(dialog, "Apply", 120_000);
    await expect(row).toHaveCount(0);

    expect(await alpha.run(["corosync-cmapctl", "-g", "runtime.config.totem.consensus"])).toMatch(/= 200$/m);
    for (const setting of ["alpha:2000ms", "understudy-detection", "network-watch.Web"])
      expect(await cib()).toContain(setting);
    expect(await cib()).not.toContain("failover-limit");
    expect(await webServers()).toEqual(running);
    await client.operate({ type: "fencing.test", clusterId, device: "power-switch" });
    await expect.poll(async () => (await cluster())?.verdicts.Web?.answer, { timeout: 30_000 }).toBe("yes");
    await seen(page, "up-to-date");
  });

  await test.step("the group leaves a node without its cable, and one that crashes", async () => {
    const [owner, standby] =
      (await fetchPage(address)) === "served by alpha" ? ["alpha", "bravo"] : ["bravo", "alpha"];
    await lab.host(owner).unplug("public");
    await servedBy(address, standby);
    await lab.host(owner).plug("public");
    await lab.host(standby).crash();
    await servedBy(address, owner);
  });
});
