import { randomUUID } from "node:crypto";
import { operationSucceeds } from "@/e2e/operation-succeeds";
import { seen } from "@/e2e/seen";
import { expect, test } from "@/e2e/stand";
import { makeWebCluster } from "@/lab/stand/stand";
import { fetchPage } from "@/lab/stand/web-page";

test.use({ standName: "standby-check", labOptions: { servers: 2 } });

const SLOW = { timeout: 150_000 };
/** Holds a copy until it is deleted. */
const HELD_TAR = '#!/bin/sh\ntouch /run/held\nwhile [ -e "$0" ]; do sleep 1; done\nexec /bin/tar "$@"\n';
const SITE = "/etc/nginx/conf.d/shop.conf";
const site = (text: string) =>
  `server { listen 8080; listen 8443 ssl; ssl_certificate /etc/ssl/shop.pem; ssl_certificate_key /etc/ssl/shop.key; return 200 ${text}; }\n`;

test("a change on the owner alone is a warning, and Copy from Owner lets the standby serve it", async ({
  signedIn: page,
  stand,
}) => {
  test.setTimeout(720_000);
  const { lab, client } = stand;
  const [alpha, bravo] = [lab.host("alpha"), lab.host("bravo")];
  const { id: clusterId, address } = await makeWebCluster(stand, {
    name: "webpair",
    hosts: ["alpha", "bravo"],
  });
  const state = async () => (await client.state()).clusters[clusterId];
  const warnings = async () => (await state())?.attention.filter(({ kind }) => kind === "standby-differs");
  const check = () => client.call("getStandbyCheck", { params: { id: clusterId, name: "Web" } });
  const move = (node: string) => client.operate({ type: "group.move", clusterId, group: "Web", node });
  const copyTo = (node: string) => ({ type: "standby.copy", clusterId, group: "Web", node }) as const;
  const dialog = page.getByRole("dialog");
  const copy = dialog.getByRole("button", { name: "Copy", exact: true });
  const tab = page.locator("[data-standby-check]");
  const showTab = async (name = "Standby check") => {
    await page.goto(`${stand.console.url}/clusters/${clusterId}/groups/Web`);
    await page.getByRole("tab", { name }).click();
    await tab.locator("[data-area=space]").scrollIntoViewIfNeeded(SLOW);
  };
  if ((await state())?.groups.Web?.owner !== "alpha") await move("alpha");

  await test.step("the console finds a new site and its certificate by itself", async () => {
    await alpha.run(
      "openssl req -x509 -newkey ed25519 -nodes -subj /CN=shop -out /etc/ssl/shop.pem -keyout /etc/ssl/shop.key".split(
        " ",
      ),
    );
    await alpha.writeFile(SITE, site("first"));
    await alpha.run(["nginx", "-s", "reload"]);
    await page.goto(stand.console.url);
    await expect(page.getByText("Web may not work on bravo after a failover.").first()).toBeVisible(SLOW);
    await seen(page, "warning");
    await page.goto(`${stand.console.url}/clusters/${clusterId}/groups/Web`);
    await expect(page.locator("[data-readiness=no]")).toBeVisible(SLOW);
    await seen(page, "at-risk");
    await page.goto(stand.console.url);
    expect(JSON.stringify(await check())).not.toMatch(/first|digest|[\w+/]{43}/);
  });

  await test.step("the dialog lists the changes, and the standby then serves the site", async () => {
    await page.getByRole("button", { name: "Copy from Owner…" }).click();
    await expect(dialog).toContainText(`Copy ${SITE}.`, SLOW);
    await expect(dialog).toContainText("Copy /etc/ssl/shop.key.");
    await copy.click();
    await operationSucceeds(dialog, SLOW.timeout);
    await seen(page, "copied");
    await expect.poll(warnings, SLOW).toEqual([]);
    expect((await check()).standbys).toMatchObject([
      {
        node: "bravo",
        unknown: null,
        findings: [{ level: "note", phrase: { code: "standby.file-per-node" } }],
      },
    ]);
    expect(await bravo.run(["cat", "/var/www/html/index.html"])).toContain("bravo");
    await alpha.writeFile(SITE, site("second"));
    await move("bravo");
    await expect.poll(() => fetchPage(`${address}:8080`)).toBe("first");
  });

  await test.step("a newer file is replaced only on request", async () => {
    await showTab();
    await expect(tab).toContainText("is newer on alpha than on bravo", SLOW);
    await seen(page, "tab");
    await expect(client.operate(copyTo("alpha"))).rejects.toThrow(/may have newer files/);
    await expect(client.operate(copyTo("bravo"))).rejects.toThrow(/is no standby/);
    await tab.getByRole("button", { name: "Copy from Owner…" }).click();
    await expect(dialog).toContainText("which is newer on alpha", SLOW);
    await expect(copy).toBeDisabled();
    await seen(page, "newer");
    await dialog.getByLabel("Replace the newer files").check();
    await copy.click();
    await operationSucceeds(dialog, SLOW.timeout);
    expect(await alpha.run(["cat", SITE])).toContain("first");
    const kept = /\/var\S+replaced\.tar/.exec((await dialog.textContent()) ?? "")?.[0] ?? "";
    expect(await alpha.run(["tar", "-xOf", kept])).toContain("second");
  });

  await test.step("L6: a copy continues after a crash of the console", async () => {
    await bravo.writeFile(SITE, site("third"));
    await alpha.writeFile("/usr/sbin/tar", HELD_TAR, 0o755);
    const id = randomUUID();
    await client.call("requestOperation", { body: { id, ...copyTo("alpha") } });
    await expect.poll(() => alpha.run(["ls", "/run"]), SLOW).toContain("held");
    await stand.console.stop("SIGKILL");
    await stand.console.start();
    await alpha.run(["rm", "/usr/sbin/tar"]);
    await expect
      .poll(async () => (await client.call("getOperation", { params: { id } })).state, SLOW)
      .toBe("succeeded");
    expect(await alpha.run(["cat", SITE])).toContain("third");
    expect(await bravo.run(["ss", "-ltn"])).not.toContain(":5410");
  });

  await test.step("a group that arrives during the copy keeps its files", async () => {
    await bravo.writeFile(SITE, site("fourth"));
    await alpha.run(["rm", "/run/held"]);
    await alpha.writeFile("/usr/sbin/tar", HELD_TAR, 0o755);
    const outcome = client.operate(copyTo("alpha")).catch(String);
    await expect.poll(() => alpha.run(["ls", "/run"]), SLOW).toContain("held");
    await alpha.run(["crm_resource", "--move", "--resource=Web", "--node=alpha"]);
    await expect.poll(() => fetchPage(`${address}:8080`), SLOW).toBe("third");
    await alpha.run(["rm", "/usr/sbin/tar"]);
    expect(await outcome).toMatch(/Web has started on the standby/);
    expect(await alpha.run(["cat", SITE])).toContain("third");
    await alpha.run(["crm_resource", "--move", "--resource=Web", "--node=bravo"]);
    await expect
      .poll(async () => (await state())?.groups.Web, SLOW)
      .toMatchObject({ owner: "bravo", state: "online" });
  });

  await test.step("L3: a silent standby is unknown, and its warning stays", async () => {
    await alpha.run(["rm", "/etc/ssl/shop.key"]);
    await check();
    await alpha.run(["systemctl", "stop", "understudy-agent"]);
    await expect.poll(async () => (await state())?.nodes.alpha?.agent, SLOW).toBe("silent");
    await page.context().addCookies([{ name: "understudy-language", value: "zh", url: stand.console.url }]);
    await page.emulateMedia({ colorScheme: "dark" });
    await page.setViewportSize({ width: 390, height: 1000 });
    await showTab("备用节点检查");
    await expect(tab).toContainText("alpha 上的代理无响应");
    await expect(tab).not.toContainText("正常");
    await seen(page, "unknown");
    expect(await warnings()).toHaveLength(1);
  });
});
