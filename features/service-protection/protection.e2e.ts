// Runs alone: hosts with their own kernel time out beside another lab.

import { writeFile } from "node:fs/promises";
import { operationSucceeds } from "@/e2e/operation-succeeds";
import { seen } from "@/e2e/seen";
import { commitDangerous, expect, test } from "@/e2e/stand";
import { Writer } from "@/features/service-protection/testing/writer";
import type { LabHost } from "@/lab/lab";
import { notesLedger, setUpNotes } from "@/lab/plain-server/notes";
import { plainPair, setUpPlainPair } from "@/lab/plain-server/plain-pair";
import { setUpShop, shopLedger, shopPackages } from "@/lab/plain-server/shop";
import { setUpTickets, ticketsLedger } from "@/lab/plain-server/tickets";
import { waitProtected } from "@/lab/stand/disk-cluster";
import { groupAddress } from "@/lab/stand/web-cluster";
import { atDepth, isDue } from "@/lab/test-depth";

/** Installing the shop's packages on a host with its own kernel takes two minutes. */
const isStandbyBlank = atDepth({ short: false, all: true });
const packages = { alpha: shopPackages, bravo: isStandbyBlank ? [] : shopPackages };

test.use({ standName: "protection", labOptions: { ...plainPair, packages } });

const SLOW = { timeout: 180_000 };
const STOP_SHOP = "systemctl disable --now nginx mariadb php$(ls /etc/php)-fpm";
/** The pause grows with the number of files. */
const OLD_NOTES = `cd $(podman volume inspect --format={{.Mountpoint}} notes-data)
mkdir .old; seq 4000 | split --lines=1 - .old/`;

async function setUpOldNotes(host: LabHost): Promise<void> {
  await setUpNotes(host);
  await host.run(["sh", "-ec", OLD_NOTES], { timeoutMs: SLOW.timeout });
}

const others = atDepth({
  short: [],
  all: [
    { service: "tickets.service", ledger: ticketsLedger, setUp: setUpTickets },
    { service: "podman:notes", ledger: notesLedger, setUp: setUpOldNotes },
  ],
});

/** A step after the protection, which `--from` may leave out. */
const step = (name: string, body: () => Promise<void>) =>
  (isDue(name) ? test.step : test.step.skip)(name, body);

test.afterEach(async ({ stand }, { status }) => {
  if (status !== "passed")
    console.log(
      await stand.lab
        .host("bravo")
        .run(["journalctl", "--priority=notice", "--lines=300"], { timeoutMs: SLOW.timeout }),
    );
});

test("a shop on one plain server is protected, survives a crash, and is given back", async ({
  signedIn: page,
  stand,
}) => {
  test.setTimeout(3_000_000);
  const { lab, client } = stand;
  const [alpha, bravo] = [lab.host("alpha"), lab.host("bravo")];
  const address = groupAddress(lab);
  const dialog = page.getByRole("dialog");
  const press = (name: string) => dialog.getByRole("button", { name, exact: true }).click(SLOW);
  const succeeds = () => operationSucceeds(dialog, 1_200_000);
  const startsAndJobs = () =>
    alpha.run(["sh", "-c", "systemctl is-enabled nginx mariadb; systemctl cat nginx; tail /etc/cron.d/*"]);

  async function openWizard(service: string): Promise<void> {
    await page.goto(`${stand.console.url}/servers/${serverId}`);
    await page.getByRole("tab", { name: "What runs here" }).click();
    await page
      .locator(`[data-service="${service}"]`)
      .getByRole("button", { name: "Protect This Service" })
      .click(SLOW);
  }
  async function protect(name: string, client: Writer, at: string): Promise<void> {
    await expect(dialog).toContainText("Expected pause", SLOW);
    await seen(page, `${name}-plan`);
    client.longestPauseMs = 0;
    const began = performance.now();
    await press("Protect");
    await succeeds();
    const seconds = Math.round((performance.now() - began) / 1000);
    await seen(page, `${name}-done`);
    await expect(dialog.locator("[data-verb=start-drill]")).toBeEnabled();
    expect(await client.lostAt(at)).toEqual([]);
    await dialog.getByLabel(/^Show all/).check();
    await writeFile(test.info().outputPath(`${name}-steps.txt`), await dialog.ariaSnapshot());
    console.log(
      `${name}: protected in ${seconds} s; the client paused for ${Math.round(client.longestPauseMs)} ms`,
    );
  }
  const clusterId = async () => Object.keys((await client.state()).clusters)[0] ?? "";

  if (!isStandbyBlank) await bravo.run(["sh", "-ec", STOP_SHOP], { timeoutMs: SLOW.timeout });
  const { serverId } = await test.step("both servers join", () =>
    setUpPlainPair(stand, [setUpShop, ...others.map(({ setUp }) => setUp)]));
  const before = await startsAndJobs();
  const writer = new Writer(shopLedger, alpha.addresses.public);
  const all = [{ writer, address }];
  page.once("close", () => {
    for (const each of all) each.writer.stop();
  });

  await test.step("the wizard refuses a system folder and a taken address", async () => {
    await openWizard("nginx.service");
    for (const proposed of [/mariadb\.service/, /fpm\.service/, /var\/lib\/mysql/, /shop\/uploads/])
      await expect(dialog.getByLabel(proposed)).toBeChecked(SLOW);
    await dialog.getByLabel("More data folders").fill("/var/");
    await expect(dialog.getByRole("alert")).toContainText("/var cannot be moved");
    await seen(page, "protection-selection");
    await dialog.getByLabel("More data folders").clear();
    await press("Next");
    await dialog.getByRole("radio", { name: "bravo" }).check();
    await seen(page, "protection-standby");
    await press("Next");
    await dialog.getByLabel("Address for clients").fill(lab.gateway);
    await press("Next");
    await expect(dialog.getByRole("alert")).toHaveText(
      /^Another machine uses \S+ Choose a free address.$/,
      SLOW,
    );
    await press("Back");
  });

  await test.step("it prepares the standby, and hands the shop to the cluster", async () => {
    expect((await bravo.exec(["test", "-e", "/usr/sbin/mariadbd"])).code).toBe(isStandbyBlank ? 1 : 0);
    await dialog.getByLabel("Address for clients").fill(address);
    await seen(page, "protection-destination");
    await press("Next");
    await protect("shop", writer, address);
    expect(await alpha.run(["findmnt", "--output=SOURCE", "/var/lib/mysql"])).toContain("/dev/drbd");
    // Debian's unit allows 900 s.
    const stop = "//op[@id='Nginx-mariadb.stop']";
    expect(await alpha.run(["cibadmin", "--query", "--xpath", stop])).toContain('timeout="930s"');
  });

  for (const [index, { service, ledger }] of others.entries())
    await step(`${service} joins it with one answer`, async () => {
      const other = {
        address: address.replace(/\d+$/, `${150 + index}`),
        writer: new Writer(ledger, alpha.addresses.public),
      };
      all.push(other);
      await openWizard(service);
      await press("Next");
      await dialog.getByLabel("Address for clients").fill(other.address);
      await press("Next");
      await protect(service.replace(/\W/, "-"), other.writer, other.address);
    });

  await step("the shop's page names its address and its original data", async () => {
    await page.goto(`${stand.console.url}/clusters/${await clusterId()}/groups/Nginx`);
    await expect(page.getByRole("region", { name: "Data folders" })).toContainText("alpha", SLOW);
    await expect(page.getByRole("main")).toContainText(`${address}:80`);
    await seen(page, "protection-application");
  });

  await step("after a crash, the standby has every order and runs the cron job", async () => {
    await waitProtected(stand, await clusterId());
    await alpha.crash();
    for (const each of all) expect(await each.writer.lostAt(each.address)).toEqual([]);
    console.log(`the crash cost the shop ${Math.round(writer.longestPauseMs)} ms`);
    await alpha.start();
    await expect.poll(() => bravo.run(["cat", "/var/www/shop/uploads/reports.txt"]), SLOW).toContain("bravo");
    await waitProtected(stand, await clusterId());
    await alpha.run(["systemctl", "start", "mariadb"]);
    expect((await alpha.exec(["systemctl", "is-active", "mariadb", "nginx"])).stdout).toBe(
      "inactive\ninactive\n",
    );
    expect(await alpha.run(["find", "/var/lib/mysql", "/var/www/shop/uploads", "-mindepth", "1"])).toBe("");
  });

  await step("the original data stays until it is released", async () => {
    const kept = () => alpha.run(["find", "/var/lib", "-path", "/var/lib/understudy-kept/*/orders.ibd"]);
    expect(await kept()).toContain("/original/");
    await page.getByRole("button", { name: "Release Original Data" }).click();
    await dialog.getByRole("radio", { name: /mariadb|mysql/ }).check();
    await dialog.getByLabel(/^Why/).fill("the failover was proven");
    await seen(page, "protection-release");
    await commitDangerous(dialog, "Delete", stand);
    await succeeds();
    await page.keyboard.press("Escape");
    expect(await kept()).toBe("");
  });

  await step("Stop Protecting leaves the shop running as before", async () => {
    await page.getByRole("button", { name: "Stop Protecting" }).click();
    await expect(dialog.getByLabel("Run it on")).toHaveValue("alpha");
    await seen(page, "protection-stop");
    await press("Stop Protecting");
    await succeeds();
    expect(await writer.lostAt(alpha.addresses.public)).toEqual([]);
    expect(await alpha.run(["findmnt", "--output=SOURCE", "--target=/var/lib/mysql"])).not.toContain("drbd");
    expect(await startsAndJobs()).toBe(before);
  });
});
