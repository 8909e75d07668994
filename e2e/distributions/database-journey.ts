import type { Page } from "@playwright/test";
import { SLOW } from "@/e2e/distributions/journey";
import { operationSucceeds } from "@/e2e/operation-succeeds";
import { seen } from "@/e2e/seen";
import { commitDangerous, expect, type Stand } from "@/e2e/stand";
import { createStorage } from "@/e2e/storage-screen";
import type { Engine } from "@/features/database-replication/protocol";
import { asAdministrator, DatabaseClient } from "@/features/database-replication/testing/database-client";
import { installOffered } from "@/lab/install-offered";
import { until } from "@/lab/stand/until";
import { groupAddress } from "@/lab/stand/web-cluster";

const facts = {
  postgresql: { name: "Shop", port: 5432, offset: 51, clientPackage: "postgresql-server" },
  mariadb: { name: "Blog", port: 3306, offset: 52, clientPackage: "mariadb" },
};

/** The steps of a replicated database on alpha and bravo, which have firewalld. Its client is on charlie. */
export function databaseJourney(page: Page, stand: Stand, clusterId: string, engine: Engine) {
  const { lab, client } = stand;
  const { name, port, offset, clientPackage } = facts[engine];
  const [alpha, bravo, charlie] = [lab.host("alpha"), lab.host("bravo"), lab.host("charlie")];
  const address = groupAddress(lab, offset);
  const application = new DatabaseClient(engine, name, address, address, charlie);
  const dialog = page.getByRole("dialog");
  const button = (text: string) => dialog.getByRole("button", { name: text, exact: true });
  const openStorage = () => page.goto(`${stand.console.url}/clusters/${clusterId}/storage`);
  const openRules = async () =>
    (await Promise.all([alpha, bravo].map((node) => node.run(["firewall-cmd", "--list-rich-rules"]))))
      .flatMap((rules) => rules.split("\n"))
      .filter((rule) => rule.includes(`port="${port}"`));

  /** `rejoinedAfter`: a standby has rejoined since then. */
  function protectedOn(primary: string, rejoinedAfter = 0) {
    let shown = "";
    return until(
      () => `${name} protected on ${primary}: ${shown}`,
      120,
      async () => {
        const found = (await client.state()).clusters[clusterId]?.databases.find(
          (each) => each.engine === engine,
        );
        shown = JSON.stringify(found);
        const hasRejoined = found?.copies.some(
          ({ report, canTakeOver }) => canTakeOver && (report?.rejoin?.at ?? 0) > rejoinedAfter,
        );
        return found?.state === "protected" && found.primary === primary && hasRejoined ? found : undefined;
      },
    );
  }

  async function fillForm(): Promise<void> {
    await openStorage();
    await createStorage(page, "New Replicated Database…");
    await dialog.getByLabel("Application name").fill(name);
    await dialog.getByLabel("Engine").selectOption(engine);
    await dialog.getByLabel("Address for clients").fill(address);
    if (engine === "postgresql") await dialog.getByLabel(/Let every user/).check();
  }

  async function openPortsAndCommit(): Promise<void> {
    await button("Open ports").scrollIntoViewIfNeeded(SLOW);
    await seen(page, `${engine}-ports`);
    await button("Open ports").click();
    await expect(button("Open ports")).toBeHidden(SLOW);
    await button("Set Up Replication").click(SLOW);
    await operationSucceeds(dialog, 2 * SLOW.timeout);
    await seen(page, `${engine}-created`);
    await protectedOn("alpha");
  }

  return {
    application,
    dialog,
    protectedOn,
    fillForm,
    openPortsAndCommit,

    /** No node has the engine yet. Only the application's account and table are made outside the console. */
    async installAndCreate(): Promise<void> {
      for (const host of [alpha, bravo, charlie]) await host.resizeDisk(3 * 2 ** 30);
      await fillForm();
      await expect(dialog).toContainText(/is not installed on alpha.*is not installed on bravo/, SLOW);
      await expect(button("Set Up Replication")).toBeDisabled();
      await seen(page, `${engine}-missing`);
      await dialog.getByLabel(/^Install .* create an empty database/).check();
      await Promise.all([openPortsAndCommit(), installOffered(charlie, [clientPackage])]);
      await application.seed(alpha);
    },

    async crashPrimary(): Promise<void> {
      await application.write(50);
      await alpha.crash();
      expect((await application.takeLoss()).rows).toBe(0);
      await application.write(50);
      await alpha.start();
      await protectedOn("bravo");
      await openStorage();
      await expect(
        page
          .getByRole("main")
          .getByText(/^protected$/i)
          .first(),
      ).toBeVisible(SLOW);
      await seen(page, `${engine}-after-the-crash`);
    },

    /** The nodes keep ordinary databases with all data, and no trace of the replication. */
    async remove(): Promise<void> {
      // On each node: its peer, and the clients.
      expect(await openRules()).toHaveLength(4);
      await page.evaluate(() => localStorage.setItem("understudy storage details", "true"));
      await openStorage();
      await page
        .getByRole("region", { name: `${name}: ` })
        .getByRole("button", { name: "Remove Database Replication…" })
        .click(SLOW);
      await button("Delete Application").waitFor();
      const reason = dialog.getByLabel(/^Why/);
      if (await reason.isVisible()) await reason.fill("A test");
      await commitDangerous(dialog, "Delete Application", stand);
      await operationSucceeds(dialog, SLOW.timeout);
      await expect.poll(openRules, SLOW).toEqual([]);
      for (const node of [alpha, bravo]) {
        await node.run(["systemctl", "start", engine], { timeoutMs: 120_000 });
        const open = engine === "mariadb" ? "use shop;" : "\\c shop";
        const deleted = await asAdministrator(node, engine, `${open}\ndelete from orders returning id`);
        expect(deleted.split("\n")).toEqual(
          expect.arrayContaining([...application.acknowledged.keys()].map(String)),
        );
        await node.run(["systemctl", "stop", engine], { timeoutMs: 120_000 });
        const traces = "grep -s understudy /var/lib/pgsql/data/*.conf; ls /etc/my.cnf.d /var/lib/pgsql";
        expect((await node.exec(["sh", "-c", traces])).stdout).not.toMatch(/understudy|left-cluster|\.own-/);
      }
    },
  };
}

export async function installCrashAndRemove(...journey: Parameters<typeof databaseJourney>): Promise<void> {
  const steps = databaseJourney(...journey);
  await steps.installAndCreate();
  await steps.crashPrimary();
  await steps.remove();
}
