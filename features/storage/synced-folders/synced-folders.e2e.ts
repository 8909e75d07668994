import type { Page } from "@playwright/test";
import { operationSucceeds } from "@/e2e/operation-succeeds";
import { seen } from "@/e2e/seen";
import {
  enterPasswordIfAsked,
  expect,
  locate,
  type Stand,
  test,
  type WebCluster,
  waitHealthy,
} from "@/e2e/stand";
import { createStorage } from "@/e2e/storage-screen";
import type { FolderSettings } from "@/features/storage/synced-folders/protocol";
import { installOffered } from "@/lab/install-offered";
import type { LabHost } from "@/lab/lab";

const FOLDER = "/srv/web 网站";
const slow = { timeout: 90_000 };

test.use({ standName: "folders" });
test.describe.configure({ mode: "serial", timeout: 420_000 });

const sh = async (host: LabHost, script: string) =>
  (await host.run(["sh", "-ec", `cd "$1"; ${script}`, "sh", FOLDER], { timeoutMs: 90_000 })).trim();
const eventually = (host: LabHost, script: string) => expect.poll(() => sh(host, script).catch(String), slow);
const CHECKSUM =
  "find . -name '.unison.*' -prune -o -type f ! -name '*.log' -print0 | sort -z | xargs -0 sha256sum | sha256sum";
const CONFLICTS = "find /var/lib/understudy/conflicts -type f -exec cat {} + | sort";
const TRACES = "ls /var/lib/understudy/folders; grep synced-folder /root/.ssh/authorized_keys || true";

async function nodesOf(stand: Stand): Promise<[active: LabHost, standby: LabHost]> {
  const [owner = ""] = await locate(stand, "alpha", "Web-Server");
  return [stand.lab.host(owner), stand.lab.host(owner === "alpha" ? "bravo" : "alpha")];
}

const synchronise = (stand: Stand, { id }: WebCluster, settings: Partial<FolderSettings>) =>
  stand.client.operate({
    type: "folder.synchronise",
    clusterId: id,
    group: "Web",
    settings: { directory: FOLDER, excludes: ["*.log"], ...settings },
  });

async function commit(page: Page, name: string): Promise<void> {
  await page.getByRole("dialog").getByRole("button", { name, exact: true }).first().click();
  await operationSucceeds(page.getByRole("dialog"), 120_000);
  await page.keyboard.press("Escape");
}

test("bad folders are refused with their reason, and leave nothing behind", async ({ stand, webCluster }) => {
  const nodes = await nodesOf(stand);
  const [active, standby] = nodes;
  const refused = (settings: Partial<FolderSettings>, reason: RegExp) =>
    expect(synchronise(stand, webCluster, settings)).rejects.toThrow(reason);
  await active.run(["mkdir", "-p", FOLDER]);
  await refused({}, /no SSH server/);
  await Promise.all(nodes.map((host) => installOffered(host, ["unison", "openssh-server"])));
  for (const host of nodes) await host.run(["systemctl", "enable", "--now", "ssh"]);
  await refused({ directory: "/etc" }, /each node needs its own/);
  await refused({ directory: "/var/lib/mysql/shop" }, /holds database data/);
  await refused({ directory: "/srv/typo" }, /exists on no node/);
  await refused({ directory: "/etc/hosts" }, /is a file/);
  await refused({ directory: "/var/run/shop" }, /symbolic link to \/run/);
  await sh(active, `python3 -c "import sqlite3; sqlite3.connect('orders').execute('create table t(a)')"`);
  await refused({}, /orders holds database data/);
  await sh(active, "rm orders; truncate -s 1T huge");
  await refused({}, new RegExp(`needs \\d+ MiB on ${standby.name}`));
  await sh(active, "rm huge");
  await refused({ port: 2222 }, /cannot be reached over SSH.*Connection refused/);
  for (const host of nodes) expect(await host.run(["sh", "-c", TRACES])).toBe("");
  expect(await active.run(["cibadmin", "--query"])).not.toContain("synced-folder");
});

test("10,000 files are copied with owners and rights, without restarting the service", async ({
  signedIn: page,
  stand,
  webCluster,
}) => {
  const [active, standby] = await nodesOf(stand);
  await sh(
    active,
    "for d in $(seq 100); do mkdir d$d; for f in $(seq 100); do echo $d $f >d$d/f$f; done; done",
  );
  await sh(active, "echo x >d1/debug.log; chown www-data: . d1/f1; chmod 640 d1/f1");
  // Holds the first copy, so that a report is certain to fall into it.
  await standby.writeFile(
    "/etc/ssh/sshrc",
    'case "$SSH_ORIGINAL_COMMAND" in settle) while [ -e /etc/ssh/sshrc ]; do sleep 1; done;; esac\n',
  );
  const pid = await sh(active, "cat /run/nginx.pid");
  await stand.client.operate({ type: "fencing.test", clusterId: webCluster.id, device: "power-switch" });
  await page.goto(`${webCluster.url}/groups/Web`);
  await expect(page.getByText("The console knows no data of Web")).toBeVisible(slow);
  await page.goto(`${webCluster.url}/storage`);
  await createStorage(page, "Synchronise Folder…");
  await page.getByRole("textbox", { name: /^Folder/ }).fill(`${FOLDER}/`);
  await page.getByLabel("Exclude").fill("*.log");
  await seen(page, "folder-new");
  await commit(page, "Synchronise Folder");
  await expect(page.getByRole("progressbar", { name: /Comparing|Copied/ })).toBeVisible(slow);
  await seen(page, "folder-first-copy");
  await standby.run(["rm", "/etc/ssh/sshrc"]);
  await expect(page.getByText(`${active.name} → ${standby.name}: at most`)).toBeVisible(slow);
  expect(await sh(standby, CHECKSUM)).toBe(await sh(active, CHECKSUM));
  expect(await sh(standby, "find . -type f | wc -l; stat -c '%U %a' . d1/f1")).toBe(
    "10000\nwww-data 755\nwww-data 640",
  );
  expect(await sh(active, "cat /run/nginx.pid")).toBe(pid);
  await page.getByRole("button", { name: "Compare Now" }).click();
  await expect(page.getByText(/compared: 10,101 .* No differences/)).toBeVisible(slow);
  const keys = await sh(standby, "cat /root/.ssh/authorized_keys");
  for (const directory of [`${FOLDER}/d1`, "/srv"])
    await expect(synchronise(stand, webCluster, { directory })).rejects.toThrow(/cannot lie within another/);
  const parameters = { device: "tmpfs", fstype: "tmpfs", directory: `${FOLDER}/d1` };
  await expect(
    stand.client.operate({
      type: "resource.create",
      clusterId: webCluster.id,
      group: "Web",
      resource: { name: "Cover", type: "ocf:heartbeat:Filesystem", parameters },
    }),
  ).rejects.toThrow(/overlaps the synchronised folder/);
  expect(await sh(standby, "cat /root/.ssh/authorized_keys")).toBe(keys);
  expect(await sh(active, "crm_resource --list-raw | grep Sync")).toBe("Web-Sync");
});

test("a folder's key reaches that folder alone", async ({ stand }) => {
  const [active, standby] = await nodesOf(stand);
  await standby.run(["mkdir", "/srv/other"]);
  await standby.writeFile("/srv/other/note", "not shared");
  const ssh = `-Fnone -oBatchMode=yes -oHostKeyAlias=${standby.name} -oUserKnownHostsFile=$records/known_hosts -i$records/key`;
  const withKey = (script: string) =>
    sh(active, `records=$(dirname /var/lib/understudy/folders/*/key); ${script} 2>&1 </dev/null || true`);
  const peer = standby.addresses.private;
  const copy = (local: string, remote: string) =>
    withKey(`HOME=/tmp unison ${local} "ssh://${peer}/${remote}" -batch -ignorearchives -sshargs "${ssh}"`);
  await copy("/tmp/own", "$1/d6");
  expect(await sh(active, "cat /tmp/own/f6")).toBe("6 6");
  await copy("/tmp/read", "/srv/other");
  expect(await sh(active, "test -e /tmp/read/note || echo nothing")).toBe("nothing");
  await copy("/tmp/own", "/srv/written");
  await withKey(`ssh ${ssh} ${peer} touch /srv/command`);
  expect(await sh(standby, "ls /srv")).not.toMatch(/written|command/);
});

test("a crash during an upload loses nothing, with console and agents off", async ({ stand, webCluster }) => {
  const [old, next] = await nodesOf(stand);
  await stand.console.stop();
  for (const host of [old, next]) await host.run(["systemctl", "disable", "--now", "understudy-agent"]);
  await sh(old, "mkdir uploads");
  await old.writeFile(
    "/root/upload",
    "for n in $(seq 3000); do head -c 20000 /dev/urandom >uploads/$n; sha256sum uploads/$n >>/root/acknowledged; sleep 0.05; done",
  );
  await sh(old, "systemd-run --same-dir sh /root/upload");
  await eventually(next, "ls uploads/20").toBe("uploads/20");
  // Frozen, so that the next two changes are certain not to be sent.
  await sh(
    old,
    "systemctl kill --signal=STOP 'understudy-folder-*'; echo unsent >d3/f1; echo old owner >d3/f2",
  );
  await old.crash();
  await eventually(next, "crm_resource --resource Web-Sync --locate").toContain(`running on: ${next.name}`);
  await sh(next, "echo new owner >d3/f2; echo newer >d3/f3; rm d3/f4");
  if (!(await old.running())) await old.start();
  for (const host of [old, next])
    await eventually(host, "test ! -e d3/f4; cat d3/f1 d3/f2 d3/f3").toBe("unsent\nnew owner\nnewer");
  await next.writeFile("/root/acknowledged", await old.run(["cat", "/root/acknowledged"]));
  await eventually(next, "sha256sum --check --quiet /root/acknowledged").toBe("");
  await eventually(old, CONFLICTS).toContain("old owner");
  expect(await sh(old, CHECKSUM)).toBe(await sh(next, CHECKSUM));
  await stand.console.start();
  for (const host of [old, next]) await host.run(["systemctl", "enable", "--now", "understudy-agent"]);
  await old.run(["systemctl", "start", "pacemaker"], { timeoutMs: 90_000 });
  await waitHealthy(stand, webCluster);
});

test("both ways: a conflict keeps both versions, and Compare Now lists what differs", async ({
  signedIn: page,
  stand,
  webCluster,
}) => {
  const [active, standby] = await nodesOf(stand);
  await page.goto(`${webCluster.url}/storage`);
  await page.getByRole("button", { name: "Change Settings…" }).click();
  await page.getByLabel("Direction").selectOption("both-ways");
  await page.getByLabel("Keep for (days)").fill("30");
  await commit(page, "Save");
  await eventually(active, "systemctl show --property=Environment 'understudy-folder-*'").toContain(
    "both-ways",
  );
  await sh(standby, "echo from standby >d4/new");
  await eventually(active, "cat d4/new").toBe("from standby");
  await sh(active, "systemctl kill --signal=STOP 'understudy-folder-*'; echo version one >d4/f1");
  await sh(standby, "echo version two >d4/f1; rm d4/f2; chmod 600 d4/f3");
  await page.getByRole("button", { name: "Compare Now" }).click();
  await expect(page.getByRole("row", { name: /^d4/ })).toHaveText(
    [/f1Content/, /f2Missing/, /f3Owner or rights/],
    slow,
  );
  await sh(active, "systemctl kill --signal=CONT 'understudy-folder-*'");
  await eventually(standby, CONFLICTS).toContain("version two");
  for (const host of [active, standby])
    await eventually(host, "test ! -e d4/f2; cat d4/f1; stat -c %a d4/f3").toBe("version one\n600");
  await expect(page.getByText(`Conflict copies on ${standby.name}`)).toBeVisible(slow);
  await seen(page, "folder-conflict");
});

test("old versions are listed, restored and removed", async ({ signedIn: page, stand, webCluster }) => {
  const [active, standby] = await nodesOf(stand);
  const dialog = page.getByRole("dialog");
  const select = async (kind: string, path: string) => {
    await page.getByRole("button", { name: "Show Old Versions…" }).click();
    await dialog.getByLabel("Node", { exact: true }).selectOption(standby.name);
    await dialog.getByLabel("Kind").selectOption(kind);
    await dialog.getByLabel("Path contains").fill(path.slice(0, 3));
    await dialog.getByLabel(path, { exact: true }).check(slow);
  };
  // A request without the limits leaves them as they are.
  await synchronise(stand, webCluster, { direction: "both-ways" });
  await sh(active, "rm d7/f1 d7/f2");
  await eventually(standby, "test -e d7/f1 || echo gone").toBe("gone");
  await page.goto(`${webCluster.url}/storage`);
  await expect(page.getByText(new RegExp(`files on ${standby.name}: .* kept for 30 days`))).toBeVisible(slow);
  await select("kept", "d7/f1");
  await seen(page, "folder-versions");
  await commit(page, "Restore Files");
  for (const host of [active, standby]) await eventually(host, "test ! -e d7/f2; cat d7/f1").toBe("7 1");
  await select("conflicts", "d4/f1");
  await dialog.getByRole("button", { name: "Remove Files…" }).click();
  await dialog.getByLabel(/^Why/).fill("Reviewed");
  await seen(page, "folder-versions-remove");
  await dialog.getByRole("button", { name: "Remove for Good" }).click();
  await dialog.locator("[data-operation], [autocomplete=current-password]").waitFor();
  await enterPasswordIfAsked(dialog, stand);
  await operationSucceeds(dialog, 120_000);
  const left = await sh(standby, CONFLICTS);
  expect(left).toContain("old owner");
  expect(left).not.toContain("version two");
});

test("a large deletion waits for an answer, and the standby gets its files back", async ({
  signedIn: page,
  stand,
  webCluster,
}) => {
  const [active, standby] = await nodesOf(stand);
  const before = await sh(active, CHECKSUM);
  await standby.run(["mv", FOLDER, "/srv/lost"]);
  await page.goto(webCluster.url);
  await expect(page.getByText(`A change on ${standby.name} would delete`).first()).toBeVisible(slow);
  await seen(page, "folder-asks");
  await page.getByRole("button", { name: "Review Change…" }).first().click();
  await expect(page.getByRole("dialog").getByRole("radio", { checked: false })).toHaveCount(2);
  await page.getByLabel(`No, bring the files back from ${active.name}`).check();
  await seen(page, "folder-review");
  await commit(page, "Bring Files Back");
  await eventually(standby, CHECKSUM).toBe(before);
  expect(await sh(active, CHECKSUM)).toBe(before);
});

test("a new file system on the standby is filled only when it is accepted", async ({
  signedIn: page,
  stand,
  webCluster,
}) => {
  const [active, standby] = await nodesOf(stand);
  await sh(standby, "mount -t tmpfs tmpfs d8");
  await page.goto(`${webCluster.url}/storage`);
  await expect(page.getByText("A disk may not be mounted").first()).toBeVisible(slow);
  await seen(page, "folder-unmounted");
  await page.getByRole("button", { name: "Review Change…" }).first().click();
  await page.getByLabel("The folder belongs on these").check();
  await seen(page, "folder-file-systems");
  expect([await sh(standby, "ls d8"), await sh(active, "cat d8/f8")]).toEqual(["", "8 8"]);
  await commit(page, "Accept File Systems");
  await eventually(standby, "cat d8/f8").toBe("8 8");
  await eventually(active, "cibadmin --query").not.toMatch(/-unmounted" value|behind=/);
  await waitHealthy(stand, webCluster);
});

test("a watched file that differs raises a warning that leads to the difference", async ({
  signedIn: page,
  stand,
  webCluster,
}) => {
  const home = webCluster.url;
  await page.goto(`${home}/storage`);
  await createStorage(page, "Watch Files…");
  await page.getByLabel("Files and folders").fill("/etc/nginx/\n");
  await seen(page, "folder-watch");
  await commit(page, "Save");
  const panel = page.getByRole("region", { name: "Watched: /etc/nginx" });
  await expect(panel).toContainText("Equal", slow);
  await stand.lab.host("bravo").writeFile("/etc/nginx/extra.conf", "# only here\n");
  await page.goto(home);
  await expect(page.getByText("/etc/nginx differs between the nodes")).toBeVisible(slow);
  await page.getByRole("button", { name: "Show Storage" }).first().click();
  await panel.getByRole("button", { name: "Compare Now" }).click();
  await expect(panel.getByRole("row", { name: /extra.conf Missing/ })).toBeVisible(slow);
  expect((await stand.client.state()).clusters[webCluster.id]?.verdicts.Web?.answer).toBe("no");
  await stand.lab.host("bravo").run(["rm", "/etc/nginx/extra.conf"]);
});

test("expected loss and time are on the cluster's page and in a drill", async ({
  signedIn: page,
  stand,
  webCluster: { id, address },
}) => {
  const expected = /Web would lose at most \d+ s of writes in .* back in about [\d.]+ s/;
  await page.goto(`${stand.console.url}/clusters/${id}`);
  await expect(page.locator("main [data-row=Web]")).toContainText(/About [\d.]+ s.*Up to [\d.]+ m?s/, slow);
  await seen(page, "failover-cost");
  const [, { name: node }] = await nodesOf(stand);
  const plan = {
    failure: { kind: "move" as const, group: "Web", node },
    probes: [{ group: "Web", address, port: 80 }],
    promisedMs: 10_000,
  };
  const { notes } = await stand.client.call("checkDrill", { params: { id }, body: { plan } });
  expect(notes.map(({ fallback }) => fallback).join(" ")).toMatch(expected);
  const drill = await stand.client.operate({ type: "drill.run", clusterId: id, plan });
  await page.goto(`${stand.console.url}/clusters/${id}/drills/${drill.id}`);
  await expect(page.getByText(expected)).toBeVisible(slow);
  await seen(page, "failover-cost-drill");
});

test("folders and costs are shown in Chinese", async ({ signedIn: page, stand, webCluster }) => {
  const { url } = stand.console;
  await page.context().addCookies([{ name: "understudy-language", value: "zh", url }]);
  await page.goto(`${url}/clusters/${webCluster.id}`);
  await expect(page.locator("main [data-row=Web]")).toContainText("最多", slow);
  await seen(page, "failover-cost-zh");
  await page.getByRole("button", { name: "查看存储" }).first().click();
  await expect(page.getByText(/最多落后 \d+ 秒/)).toBeVisible(slow);
  await seen(page, "folder-zh");
  await page.getByRole("button", { name: "查看旧版本…" }).click();
  await expect(page.getByLabel(/的整轮同步/).first()).toBeVisible(slow);
  await seen(page, "folder-versions-zh");
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: "更改设置…" }).click();
  await expect(page.getByLabel("方向")).toHaveValue("both-ways");
  await seen(page, "folder-settings-zh");
});

test("a database that appears later is named and left out", async ({ signedIn: page, stand, webCluster }) => {
  const [active, standby] = await nodesOf(stand);
  // The search runs at the start, and then only every five minutes.
  await sh(active, "echo 1 >ibdata1; systemctl restart 'understudy-folder-*'");
  await page.goto(`${webCluster.url}/storage`);
  await expect(page.getByText("ibdata1 is a database file and is left out")).toBeVisible(slow);
  await sh(active, "echo written >ibdata1; echo later >d5/f1");
  await eventually(standby, "cat d5/f1").toBe("later");
  expect(await sh(standby, "cat ibdata1 || true")).not.toBe("written");
});

test("stopping leaves the files, and no keys or processes", async ({ signedIn: page, stand, webCluster }) => {
  await page.goto(`${webCluster.url}/storage`);
  await page.getByRole("button", { name: "Stop Synchronising…" }).click();
  await commit(page, "Stop Synchronising");
  for (const host of await nodesOf(stand))
    await eventually(
      host,
      `${TRACES}; systemctl list-units --no-legend 'understudy-folder-*'; cat d9/f9`,
    ).toBe("9 9");
});

test("a large deletion that is meant is applied, and the standby keeps the files", async ({
  signedIn: page,
  stand,
  webCluster,
}) => {
  const [active, standby] = await nodesOf(stand);
  await sh(active, "mkdir archive; mv d10 archive");
  await synchronise(stand, webCluster, { directory: `${FOLDER}/archive` });
  await stand.client.waitForState("the first copy", 90, ({ clusters }) =>
    clusters[webCluster.id]?.applications.Web?.dataSets[0]?.copies.some(
      ({ standing }) => standing === "current",
    ),
  );
  await sh(active, "mv archive/d10 .");
  await page.goto(webCluster.url);
  await page.getByRole("button", { name: "Review Change…" }).first().click(slow);
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel(`Yes, apply it to ${standby.name} too`).check();
  await dialog.getByLabel(/^Why/).fill("No longer needed");
  await seen(page, "folder-apply");
  await dialog.getByRole("button", { name: "Apply Change" }).click();
  await dialog.locator("[data-operation], [autocomplete=current-password]").waitFor();
  await enterPasswordIfAsked(dialog, stand);
  await operationSucceeds(dialog, 120_000);
  await eventually(standby, "ls archive; cat /var/lib/understudy/folders/*/kept/*/d10/f1").toBe("10 1");
  await stand.client.operate({ type: "folder.remove", clusterId: webCluster.id, resource: "Web-Sync" });
});

test("deleting the resource directly removes the keys too", async ({ stand, webCluster }) => {
  const nodes = await nodesOf(stand);
  await synchronise(stand, webCluster, { directory: `${FOLDER}/d9` });
  for (const host of nodes) {
    await eventually(host, "ls /var/lib/understudy/folders").not.toContain("setting-up");
    expect(await sh(host, TRACES)).toContain("synced-folder serve");
  }
  await stand.client.operate({ type: "resource.delete", clusterId: webCluster.id, resource: "Web-Sync" });
  for (const host of nodes) await eventually(host, TRACES).toBe("");
});
