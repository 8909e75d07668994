import { readFile } from "node:fs/promises";
import { expect, type Page, test } from "@playwright/test";
import { chooseCommand } from "@/e2e/menus";
import { operationSucceeds } from "@/e2e/operation-succeeds";
import { seen } from "@/e2e/seen";
import { commitDangerous, locate, signIn } from "@/e2e/stand";
import { installOffered } from "@/lab/install-offered";
import { buildPackage, installPackage } from "@/lab/stand/installed-console";
import { makeWebCluster, openStand, type Stand, type WebCluster } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";
import { groupAddress } from "@/lab/stand/web-cluster";
import { type AnswerOf, api, type EndpointName } from "@/protocol/api";

const DISK = "/dev/shared0";
const SETTINGS = "/etc/understudy/console.env";
let stand: Stand;
let home: WebCluster;
let shop: WebCluster;

// The moved console has a certificate of its own authority.
test.use({ ignoreHTTPSErrors: true });
test.beforeAll(async () => {
  test.setTimeout(900_000);
  const built = await buildPackage();
  stand = await openStand({ name: `pair-${process.pid}`, servers: 4, sharedDisks: 1, sharedDiskMiB: 1024 });
  for (const host of stand.lab.hosts.slice(0, 2)) {
    await installOffered(host, ["psmisc", "kmod"]);
    await installPackage(stand.lab, host, built);
    await host.run(["systemctl", "disable", "--now", "understudy"], { timeoutMs: 60_000 });
  }
  await stand.lab.host("alpha").run(["mkfs.ext4", "-q", DISK]);
  home = await makeWebCluster(stand, { name: "home", hosts: ["alpha", "bravo"] });
  shop = await makeWebCluster(stand, { name: "shop", hosts: ["charlie", "delta"], addressOffset: 1 });
});
test.afterAll(() => stand?.close());

/** Asks the console that the page shows, with the page's session. */
async function ask<N extends EndpointName>(page: Page, name: N, id = ""): Promise<AnswerOf<N>> {
  const { path, method, answer } = api[name];
  const { origin } = new URL(page.url());
  const options = { method, headers: { origin }, timeout: 2000, ...(method === "get" ? {} : { data: {} }) };
  const response = await page.request.fetch(origin + path.replace("{id}", id), options);
  return answer.parse(await response.json()) as AnswerOf<N>;
}

const agentsConnect = (page: Page, names: string[]) =>
  until(`the agents of ${names}`, 120, async () => {
    const servers = Object.values((await ask(page, "getState")).state.servers);
    return names.every(
      (name) => servers.find(({ hostname }) => hostname === name)?.connection === "connected",
    );
  });

test("the console runs on a cluster that it manages, and survives the crash of its node", async ({
  page,
}) => {
  test.setTimeout(900_000);
  const dialog = page.getByRole("dialog");
  const address = groupAddress(stand.lab, 20);
  await signIn(page, stand);
  await page.goto(`${stand.console.url}/clusters/${home.id}`);

  await test.step("the dialog leads to the template, which starts an empty console", async () => {
    await chooseCommand(page, "File", "Move Console Here…");
    await expect(dialog.getByRole("button", { name: "Move Console" })).toBeDisabled();
    await seen(page, "console-pair-first");
    await dialog.getByRole("button", { name: "New Application…" }).click();
    const next = () => dialog.getByRole("button", { name: "Next" }).click({ timeout: 60_000 });
    await dialog.getByRole("radio", { name: /^Understudy console/ }).check();
    await dialog.getByLabel("Application name").fill("Console");
    await next();
    await dialog.getByLabel("Address for its clients").fill(address);
    await next();
    await dialog.getByLabel("Where is its data?").selectOption("On a shared disk that all nodes see");
    await dialog.getByLabel("Device").fill(DISK);
    await next();
    await dialog.getByRole("button", { name: "Create" }).click();
    await operationSucceeds(dialog, 180_000);
    await page.keyboard.press("Escape");
    await stand.client.waitForState(
      "the group",
      30,
      ({ clusters }) => clusters[home.id]?.groups.Console?.state === "online",
    );
  });

  await test.step("a wrong setting and a server that would be left behind are named, and the console continues", async () => {
    const move = () =>
      stand.client.operate({ type: "cluster.move-console", clusterId: home.id, reason: "Test" });
    const [bravo, delta] = [stand.lab.host("bravo"), stand.lab.host("delta")];
    const settings = await bravo.run(["cat", SETTINGS]);
    await bravo.writeFile(SETTINGS, `${settings}UNDERSTUDY_PORT=443\n`, 0o600);
    await expect(move()).rejects.toThrow("Set the same ports on every node.");
    await bravo.writeFile(SETTINGS, settings, 0o600);
    await delta.run(["ip", "route", "add", "unreachable", address]);
    await expect(move()).rejects.toThrow(`cannot reach port 3443 of ${address}`);
    await delta.run(["ip", "route", "delete", "unreachable", address]);
    await delta.run(["systemctl", "stop", "understudy-agent"]);
    await expect(move()).rejects.toThrow("The agents on delta are not connected");
    await delta.run(["systemctl", "start", "understudy-agent"]);
    await agentsConnect(page, ["delta"]);
  });

  await test.step("the console moves with its data, and all agents follow", async () => {
    const before = await ask(page, "listOperations");
    await chooseCommand(page, "File", "Move Console Here…");
    await dialog.getByRole("textbox").fill("A standby for the console");
    await expect(dialog.locator("[data-gains]")).toContainText("Only owners can administer");
    await seen(page, "console-pair-move");
    await commitDangerous(dialog, "Move Console", stand);
    await operationSucceeds(dialog, 180_000);
    await seen(page, "console-pair-moved");
    await until("the new console", 120, async () =>
      (await page.request.get(`https://${address}:3000/healthz`)).ok(),
    );
    await dialog.getByRole("link", { name: `Open https://${address}:3000` }).click();
    await page.getByLabel("User name").fill("admin");
    await page.getByLabel("Password").fill(stand.console.password);
    await page.getByRole("button", { name: "Sign in", exact: true }).click();
    await agentsConnect(page, ["alpha", "bravo", "charlie", "delta"]);
    expect(await ask(page, "listOperations")).toMatchObject([
      { type: "cluster.move-console", state: "succeeded" },
      ...before,
    ]);
    expect((await ask(page, "createJoinToken")).line).toContain(`${address}:3443`);
    await expect(stand.console.start()).rejects.toThrow("code 78");
    expect(await readFile(stand.console.logFile, "utf8")).toContain(`has moved to https://${address}:3000`);
  });

  await test.step("its node crashes during a failover of another cluster, and both are in the history", async () => {
    const [own = ""] = await locate(stand, "alpha", "Console-Server");
    const [other = ""] = await locate(stand, "charlie", "Web-Server");
    const tokens = await ask(page, "listJoinTokens");
    await expect(page.locator("[data-live=live]")).toBeAttached();
    const crashed = performance.now();
    await Promise.all([other, own].map((name) => stand.lab.host(name).crash()));
    await expect(page.locator("[data-live=live]")).not.toBeAttached();
    const survivors = stand.lab.hosts
      .map(({ name }) => name)
      .filter((name) => name !== own && name !== other);
    await agentsConnect(page, survivors);
    await expect(page.locator("[data-live=live]")).toBeAttached({ timeout: 60_000 });
    console.log(`browser and agents were back after ${((performance.now() - crashed) / 1000).toFixed(1)} s`);
    expect(await locate(stand, survivors[0] ?? "", "Console-Server")).toEqual([survivors[0]]);
    for (const [{ id }, subject] of [
      [home, own],
      [shop, other],
    ] as const)
      await expect
        .poll(() => ask(page, "listIncidents", id), { timeout: 60_000 })
        .toContainEqual(expect.objectContaining({ kind: "node", subject }));
    expect(await ask(page, "listJoinTokens")).toEqual(tokens);
    expect(await ask(page, "verifyAudit")).toMatchObject({ breach: null });
    await seen(page, "console-pair-after-crash");
  });
});
