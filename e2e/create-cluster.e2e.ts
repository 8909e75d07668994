import { dirname } from "node:path";
import type { Page } from "@playwright/test";
import { refuses } from "@/e2e/bad-fields";
import { chooseFenceAgent } from "@/e2e/choose-fence-agent";
import { chooseCommand, openNewCluster } from "@/e2e/menus";
import { operationSucceeds } from "@/e2e/operation-succeeds";
import { seen } from "@/e2e/seen";
import { commitDangerous, expect, test } from "@/e2e/stand";
import type { LabHost } from "@/lab/lab";
import { joinServers } from "@/lab/stand/join-servers";
import type { Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";

const TIME_SETTINGS = "/etc/chrony/understudy.conf";
const next = (page: Page) => page.getByRole("dialog").getByRole("button", { name: "Next" }).click();

/** Goes through the wizard as a person does, up to the page that asks what the clocks follow. */
async function answerUntilTime(page: Page, stand: Stand, name: string): Promise<void> {
  await page.goto(stand.console.url);
  await openNewCluster(page);
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel("Cluster name").fill(name);
  await seen(page, "wizard-1-name");
  await next(page);
  for (const host of ["charlie", "delta"]) {
    const box = dialog.getByRole("checkbox", { name: host });
    await box.check();
  }
  await seen(page, "wizard-2-servers");
  await next(page);
  await expect(dialog.getByRole("button", { name: "Next" })).toBeEnabled({ timeout: 60_000 });
  await expect(dialog.getByText(/UDP 5405, 5406 answered/).first()).toBeVisible();
  await expect(dialog.getByText(/at most \d+ ms apart/)).toBeVisible();
  await seen(page, "wizard-3-analysis");
  await next(page);
  await expect(dialog.getByText(/10\.78\.\d+\.0\/24/)).toBeVisible();
  await seen(page, "wizard-4-networks");
  await next(page);
  await expect(dialog.getByRole("listitem").filter({ hasText: "private" }).first()).toBeVisible();
  await expect(
    dialog.getByText(/With LAN-safe, the heartbeat uses all networks at the same time/),
  ).toBeVisible();
  await seen(page, "wizard-5-priority");
  await next(page);
}

async function joinBoth({ lab, client }: Stand): Promise<LabHost[]> {
  const hosts = [lab.host("charlie"), lab.host("delta")];
  await joinServers(client, hosts);
  return hosts;
}

async function chooseSwitch(page: Page, stand: Stand): Promise<void> {
  const dialog = page.getByRole("dialog");
  await chooseFenceAgent(dialog, "fence_lab");
  await dialog.getByLabel(/^password$/).fill(stand.lab.powerSwitch.password);
  await dialog.getByRole("button", { name: "Test" }).click();
  await operationSucceeds(dialog, 30_000);
}

test("the wizard makes a cluster of two joined servers, and it is destroyed again with its name typed", async ({
  signedIn: page,
  stand,
}) => {
  test.setTimeout(300_000);
  const { lab } = stand;
  const hosts = await joinBoth(stand);

  await answerUntilTime(page, stand, "pair");
  const dialog = page.getByRole("dialog");
  await dialog.getByRole("radio", { name: /Common NTP servers/ }).check();
  await dialog.getByRole("textbox", { name: "NTP servers" }).fill("delta");
  await expect(dialog.getByText("delta is one of the nodes")).toBeVisible();
  await expect(dialog.getByRole("button", { name: "Next" })).toBeDisabled();
  await dialog.getByRole("radio", { name: "Only each other, without NTP servers" }).check();
  await seen(page, "wizard-6-time");
  await next(page);
  await chooseSwitch(page, stand);
  await seen(page, "wizard-7-fencing");
  await next(page);
  await dialog.getByLabel(/address of its own/).check();
  await expect(dialog.getByText(/is free/)).toBeVisible();
  const address = await dialog.getByLabel("Address", { exact: true }).inputValue();
  await seen(page, "wizard-8-address");
  await next(page);
  await expect(dialog.getByLabel("corosync.conf")).toHaveValue(/cluster_name: pair/);
  await expect(dialog.getByLabel("CIB")).not.toHaveValue(new RegExp(lab.powerSwitch.password));
  await expect(dialog.getByText(/Nothing has been changed yet/)).toBeVisible();
  await expect(dialog.getByText(/private \(10\.78\.\d+\.0\/24, heartbeat\)/)).toBeVisible();
  await seen(page, "wizard-9-review");
  await dialog.getByRole("button", { name: "Create", exact: true }).click();
  await expect(dialog.getByRole("button", { name: "Open pair" })).toBeVisible({ timeout: 120_000 });
  await expect(dialog.getByText(/Nothing has been changed yet/)).toBeHidden();
  await seen(page, "wizard-10-created");
  await dialog.getByRole("button", { name: "Open pair" }).click();
  await expect(page).toHaveURL(/\/clusters\//);

  const monitor = await lab.host("delta").run(["crm_mon", "-1"]);
  expect(monitor).toMatch(/Online: \[ charlie delta \]/);
  expect(await lab.host("charlie").run(["corosync-cfgtool", "-s"])).toMatch(/connected/);
  const owners = await Promise.all(
    hosts.map((host) => host.run(["ip", "-brief", "address", "show", "dev", "eth0"])),
  );
  expect(owners.filter((output) => output.includes(`${address}/`))).toHaveLength(1);
  for (const host of hosts) {
    const { stdout } = await host.exec(["pgrep", "-a", "-o", "chronyd"]);
    expect(stdout).toContain(TIME_SETTINGS);
  }

  await test.step("a cluster without groups offers to configure an application", async () => {
    const clusterId = /clusters\/([0-9a-f-]+)/.exec(page.url())?.[1] ?? "";
    const ofAddress = { group: "Cluster", resources: ["Cluster-Address"] };
    await stand.client.operate({ type: "group.delete", clusterId, ...ofAddress });
    const offer = page.getByRole("main").getByRole("button", { name: "New Application…" });
    await expect(offer).toBeVisible();
    await seen(page, "no-groups");
    await offer.click();
    await expect(dialog.getByRole("radio", { name: /^nginx/ })).toBeVisible();
    await page.keyboard.press("Escape");
    await expect(dialog).toHaveCount(0);
  });

  await chooseCommand(page, "Action", /Destroy Cluster/);
  await expect(dialog.getByRole("button", { name: "Destroy" })).toBeDisabled();
  await seen(page, "destroy-cluster");
  await dialog.getByLabel(/Type pair/).fill("pair");
  await dialog.getByLabel("Why (kept with the operation)").fill("tried");
  await commitDangerous(dialog, "Destroy", stand);
  await operationSucceeds(dialog, 90_000);
  await expect(dialog).toContainText("Remove the cluster's configuration from charlie");
  await dialog.getByRole("button", { name: "Close" }).last().click();
  await expect(page).toHaveURL(`${stand.console.url}/`);
  await chooseCommand(page, "View", "Past Clusters");
  await expect(page.getByRole("row").filter({ hasText: "pair" })).toContainText("charlie, delta");
  await seen(page, "past-clusters");
  for (const host of hosts) {
    for (const file of ["/etc/corosync/corosync.conf", TIME_SETTINGS])
      expect((await host.exec(["test", "-e", file])).code).not.toBe(0);
    expect((await host.run(["systemctl", "show", "--property=ActiveState", "corosync"])).trim()).toMatch(
      /=(inactive|failed)$/,
    );
    // As it was found, so that other tests find no time service. Not purged: see lab/host.ts.
    await host.run(["apt-get", "remove", "--yes", "chrony"], { timeoutMs: 60_000 });
  }
});

test("bad answers are refused where they are given, and nothing is half-made", async ({
  signedIn: page,
  stand,
}) => {
  test.setTimeout(300_000);
  const { lab, client } = stand;
  await joinBoth(stand);
  const dialog = page.getByRole("dialog");
  await openNewCluster(page);
  for (const name of ['"><script>', "-rf", "a".repeat(300), "网站"]) {
    await dialog.getByLabel("Cluster name").fill(name);
    await expect(dialog.getByRole("alert").first()).toContainText(/letter first/);
    await expect(dialog.getByRole("button", { name: "Next" })).toBeDisabled();
  }
  await page.keyboard.press("Escape");

  await answerUntilTime(page, stand, "doomed");
  await next(page);
  await test.step("names of networks are refused at their fields", async () => {
    for (const _ of ["time", "priority", "networks"])
      await dialog.getByRole("button", { name: "Back" }).click();
    const [first, second] = [dialog.getByLabel("Name").first(), dialog.getByLabel("Name").last()];
    for (const bad of ["../x", "a b", "网"]) await refuses(first, "Next", [bad, /letter first/]);
    await refuses(first, "Next", ["", /required/]);
    await refuses(first, "Next", [await second.inputValue(), /taken already/]);
    await next(page);
    await next(page);
  });
  await test.step("so is what can be no NTP server", async () => {
    await dialog.getByRole("radio", { name: /Common NTP servers/ }).check();
    const servers = dialog.getByRole("textbox", { name: "NTP servers" });
    await servers.fill("ntp.example.net");
    await refuses(servers, "Next", ["10.78.0", /neither a DNS name nor an IP address/]);
    await dialog.getByRole("radio", { name: /each server uses its own time settings/ }).check();
    await next(page);
  });
  await test.step("going without fencing wants the name typed", async () => {
    await dialog.getByLabel("Continue without fencing").check();
    await expect(dialog.getByText(/split brain/)).toBeVisible();
    await refuses(dialog.getByLabel(/^Type doomed/), "Next", ["doomsday", /not doomed/]);
    await expect(dialog.getByRole("button", { name: "Next" })).toBeDisabled();
    await dialog.getByLabel("Continue without fencing").uncheck();
  });
  await test.step("each server has a management board of its own, and what did not answer is not passed over", async () => {
    await dialog.getByLabel("What are your servers?").selectOption({ label: "Dell iDRAC" });
    for (const host of ["charlie", "delta"])
      await dialog.getByRole("group", { name: host }).getByLabel("Address").fill("127.0.0.1");
    const charlie = dialog.getByRole("group", { name: "charlie" });
    await charlie.getByLabel("User").fill("root");
    await charlie.getByLabel("Password").fill("calvin");
    await expect(dialog.getByRole("button", { name: "Test" })).toBeDisabled();
    await dialog.getByRole("button", { name: "Use the user and password of charlie for all" }).click();
    await seen(page, "wizard-7-management-boards");
    await dialog.getByRole("button", { name: "Test" }).click();
    const waive = dialog.getByLabel(/Continue without a successful test/);
    await expect(waive).toBeVisible({ timeout: 90_000 });
    await expect(dialog.getByRole("button", { name: "Next" })).toBeDisabled();
    await waive.check();
    await expect(dialog.getByRole("button", { name: "Next" })).toBeEnabled();
    await waive.uncheck();
  });
  await chooseSwitch(page, stand);
  await test.step("so are parameters of the device and what it calls the nodes", async () => {
    await refuses(dialog.getByLabel("Plug of delta"), "Next", ["a\\b", /backslash/]);
    await refuses(dialog.getByLabel("Plug of delta"), "Next", ["", /required/]);
    await refuses(dialog.getByLabel(/^password$/), "Next", ["a\u0007b", /control characters/]);
  });
  await next(page);

  await test.step("a taken address is noticed", async () => {
    await dialog.getByLabel(/address of its own/).check();
    await expect(dialog.getByText(/is free/)).toBeVisible();
    const address = dialog.getByLabel("Address", { exact: true });
    await refuses(address, "Next", ["10.78", /not an IP address/]);
    await refuses(address, "Next", ["203.0.113.9", /not the address of a host/]);
    await dialog.getByLabel("Address", { exact: true }).fill(lab.host("alpha").addresses.public);
    await expect(dialog.getByText(/is taken/)).toBeVisible();
    await expect(dialog.getByRole("button", { name: "Next" })).toBeDisabled();
    await dialog.getByLabel(/address of its own/).uncheck();
  });
  await next(page);

  await test.step("a server that dies during the creation leaves the other as it was", async () => {
    const delta = lab.host("delta");
    // It takes so long there that it is surely under way when the server dies; what is in /run dies with it.
    const slow = "/run/systemd/system/corosync.service.d/slow.conf";
    await delta.run(["mkdir", "--parents", dirname(slow)]);
    await delta.writeFile(slow, "[Service]\nExecStartPre=/bin/sleep 60\n");
    await delta.run(["systemctl", "daemon-reload"]);
    await expect(dialog.getByRole("button", { name: "Create", exact: true })).toBeEnabled();
    await dialog.getByRole("button", { name: "Create", exact: true }).click();
    await until("Corosync is starting on delta", 30, async () =>
      (await delta.exec(["systemctl", "is-active", "corosync"])).stdout.startsWith("activating"),
    );
    await delta.crash();
    await delta.start();
    await expect(dialog.getByRole("button", { name: "Undo" })).toBeVisible({ timeout: 90_000 });
    expect((await lab.host("charlie").exec(["test", "-e", "/etc/corosync/corosync.conf"])).code).not.toBe(0);
    await delta.booted();
    await client.waitForState("delta heard again", 30, (state) =>
      Object.values(state.servers).some(
        ({ hostname, connection }) => hostname === "delta" && connection === "connected",
      ),
    );
    await dialog.getByRole("button", { name: "Undo" }).click();
    await client.waitForState("doomed is gone", 90, (state) => {
      return !Object.values(state.clusters).some(({ name }) => name === "doomed");
    });
    expect((await delta.exec(["test", "-e", "/etc/corosync/corosync.conf"])).code).not.toBe(0);
  });
});
