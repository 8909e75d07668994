import type { Page } from "@playwright/test";
import { chooseFenceAgent } from "@/e2e/choose-fence-agent";
import { chooseCommand, openNewCluster } from "@/e2e/menus";
import { operationSucceeds } from "@/e2e/operation-succeeds";
import { seen } from "@/e2e/seen";
import { expect, type Stand, waitHealthy } from "@/e2e/stand";
import { joinServers } from "@/lab/stand/join-servers";
import { groupAddress, writeStartPages } from "@/lab/stand/web-cluster";
import { servedBy } from "@/lab/stand/web-page";
import { offerRpmUpdates } from "@/lab/stand-ins/offer-rpm-updates";

export const SLOW = { timeout: 120_000 };

/** The steps from new servers with a firewall to a web application that survives a crash. The nodes are alpha and bravo. */
export function journey(page: Page, stand: Stand) {
  const { lab, client } = stand;
  const nodes = [lab.host("alpha"), lab.host("bravo")];
  const dialog = page.getByRole("dialog");
  const button = (name: string | RegExp) => dialog.getByRole("button", { name, exact: true });
  const next = () => button("Next").click(SLOW);
  const cluster = { id: "", url: "", name: "webpair", address: groupAddress(lab, 50), createMs: 0 };
  const openCluster = () => page.goto(cluster.url);

  return {
    cluster,
    dialog,
    button,

    async joinAndAnalyse(): Promise<void> {
      await joinServers(client, nodes);
      await page.goto(stand.console.url);
      await openNewCluster(page);
      await dialog.getByLabel("Cluster name").fill(cluster.name);
      await next();
      for (const { name } of nodes) await dialog.getByRole("checkbox", { name }).check();
      await next();
      await button("Open ports").click(SLOW);
      await expect(dialog.getByText(/UDP 5405, 5406 answered/)).toHaveCount(4, SLOW);
      await dialog.getByText("Cluster packages on bravo").scrollIntoViewIfNeeded();
      await seen(page, "analysis");
    },

    async createCluster(): Promise<void> {
      await expect(dialog.getByText(/installed: Corosync 3/)).toHaveCount(2, SLOW);
      for (const _ of ["networks", "priority", "time", "fencing"]) await next();
      await chooseFenceAgent(dialog, "fence_lab");
      await dialog.getByLabel(/^password$/).fill(lab.powerSwitch.password);
      await button("Test").click();
      await operationSucceeds(dialog, SLOW.timeout);
      for (const _ of ["address", "review"]) await next();
      await button("Create").click();
      await button("Open webpair").click(SLOW);
      cluster.id = Object.keys((await client.state()).clusters)[0] ?? "";
      cluster.url = `${stand.console.url}/clusters/${cluster.id}`;
    },

    async createWebApplication(): Promise<void> {
      await openCluster();
      await chooseCommand(page, "File", /New Application/);
      await dialog.getByRole("radio", { name: /^nginx/ }).check();
      await dialog.getByLabel("Application name").fill("Web");
      await next();
      await dialog.getByLabel("Address for its clients").fill(cluster.address);
      await next();
      await button(/^Install packages on /).click(SLOW);
      await next();
      for (const host of nodes)
        expect(
          await host.run(["systemctl", "show", "--value", "--property=ActiveState,UnitFileState", "nginx"]),
        ).toBe("inactive\ndisabled\n");
      await writeStartPages(nodes);
      await expect(dialog.locator("[data-port=closed]")).toHaveCount(2, SLOW);
      await button("Open ports").click();
      await expect(dialog.locator("[data-port=limited]")).toHaveCount(2, SLOW);
      await dialog.getByLabel("alpha", { exact: true }).check();
      await button("Create").click();
      await operationSucceeds(dialog, SLOW.timeout);
      await servedBy(cluster.address, "alpha");
    },

    async crashOwner(): Promise<void> {
      await lab.host("alpha").crash();
      await servedBy(cluster.address, "bravo");
      await lab.host("alpha").start();
      await waitHealthy(stand, cluster);
      expect((await client.state()).clusters[cluster.id]?.drift).toBeNull();
      await openCluster();
      await expect(page.getByRole("main").getByText("Web").first()).toBeVisible();
      await seen(page, "after-the-crash");
    },

    /** The update of Pacemaker's RPM restarts it. */
    async installSecurityUpdate(): Promise<void> {
      const host = lab.host("bravo");
      await offerRpmUpdates(host, { security: ["pacemaker"], other: ["nginx"] });
      await openCluster();
      await chooseCommand(page, "Action", "Update Servers…");
      await dialog.locator("[data-updates-of=bravo] summary").click(SLOW);
      await expect(dialog.getByRole("cell", { name: /pacemaker/ })).toBeVisible();
      await seen(page, "updates");
      await button("Update Servers").click(SLOW);
      await operationSucceeds(dialog, SLOW.timeout);
      expect(await host.run(["rpm", "--query", "pacemaker", "nginx"])).toMatch(
        /^pacemaker-[\d.]+-2\..*\nnginx-[\d.]+-1\./,
      );
      await servedBy(cluster.address, "bravo");
    },
  };
}
