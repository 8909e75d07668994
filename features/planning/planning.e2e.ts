import type { Locator, Page } from "@playwright/test";
import { chooseCommand } from "@/e2e/menus";
import { commit, operationSucceeds } from "@/e2e/operation-succeeds";
import { seen } from "@/e2e/seen";
import { expect, goBack, locate, revisionOf, type Stand, test } from "@/e2e/stand";
import { changeDefinition } from "@/lab/stand/cluster-commands";
import { until } from "@/lab/stand/until";
import { groupAddress } from "@/lab/stand/web-cluster";
import type { ResourceDefinition } from "@/protocol/definition";
import type { Edit } from "@/protocol/edit";

test.use({ standName: "planning" });
test.describe.configure({ timeout: 400_000 });

const SHOP_CONF = "/etc/nginx/shop.conf";
const writeShop = ({ lab }: Stand, port: number) =>
  Promise.all(
    ["alpha", "bravo"].map((name) =>
      lab
        .host(name)
        .writeFile(
          SHOP_CONF,
          `pid /run/shop.pid;\nevents {}\nhttp { server { listen ${port}; return 200; } }\n`,
        ),
    ),
  );

let revision: number;

/** Web runs on alpha, and a second web server, Shop, on bravo. */
test.beforeEach(async ({ stand, webCluster, signedIn: page }) => {
  const clusterId = webCluster.id;
  revision = await revisionOf(stand, webCluster);
  await stand.client.operate({ type: "group.move", clusterId, group: "Web", node: "alpha" });
  await writeShop(stand, 8080);
  for (const host of stand.lab.hosts.slice(0, 2)) {
    await host.writeFile(
      "/etc/systemd/system/shop.service",
      `[Service]\nType=forking\nExecStart=/usr/sbin/nginx -c ${SHOP_CONF}\n`,
    );
    await host.run(["systemctl", "daemon-reload"]);
  }
  const resources: Pick<ResourceDefinition, "name" | "type" | "parameters">[] = [
    { name: "Shop-Address", type: "ocf:heartbeat:IPaddr2", parameters: { ip: groupAddress(stand.lab, 5) } },
    { name: "Shop-Server", type: "systemd:shop", parameters: {} },
  ];
  await stand.client.operate({
    type: "group.create",
    clusterId,
    group: { name: "Shop", preferredOwners: ["bravo"], resources },
  });
  await page.goto(`${webCluster.url}/planning`);
});
test.afterEach(({ stand, webCluster }) => goBack(stand, webCluster, revision));

const press = (within: Page | Locator, name: string) =>
  within.getByRole("button", { name, exact: true }).last().click();
const visit = (page: Page, path: string) =>
  page.goto(page.url().replace(/(clusters\/[^/]+).*/, `$1/${path}`));
const runsOn = (stand: Stand, resource: string, nodes: string[]) =>
  expect.poll(() => locate(stand, "bravo", resource), { timeout: 120_000 }).toEqual(nodes);

/** `chinese`: a text to wait for. `button`: opens a dialog to look at too. */
async function seenInBoth(page: Page, name: string, chinese: string, button?: string): Promise<void> {
  await seen(page, name);
  await press(page, "Language: 中文");
  await expect(page.getByText(chinese).first()).toBeVisible();
  await seen(page, `${name}-zh`);
  if (button) {
    await press(page, button);
    await expect(page.getByRole("dialog").locator("form")).toBeVisible();
    await seen(page, `${name}-dialog-zh`);
    await page.keyboard.press("Escape");
  }
  await page.getByRole("button", { name: /English/ }).click();
  await expect(page.getByRole("button", { name: "Language: 中文" })).toBeVisible();
}

test("two applications stand by for each other, and a port that both use is reported", async ({
  page,
  stand,
}) => {
  const dialog = page.getByRole("dialog");
  await press(page, "Pair Applications…");
  await dialog.getByLabel("Home of the first").selectOption("bravo");
  await expect(dialog.getByRole("alert")).toContainText("two different nodes");
  await dialog.getByLabel("Home of the first").selectOption("alpha");
  await expect(dialog).toContainText("Mutual standby with");
  await seen(page, "pair-dialog");
  await commit(dialog, "Pair");
  const pair = page.getByRole("region", { name: "Web ⇄ Shop" });
  await expect(pair).toContainText("0.0.0.0:8080/tcp", { timeout: 40_000 });
  await expect(pair).not.toContainText("could not open port");

  const bravo = stand.lab.host("bravo");
  await bravo.run(["crm_standby", "--node", "bravo", "--update", "on"]);
  await runsOn(stand, "Shop-Server", ["alpha"]);
  await bravo.run(["crm_standby", "--node", "bravo", "--delete"]);
  await writeShop(stand, 80);
  await press(pair, "Move Home…");
  await commit(dialog, "Move");
  await runsOn(stand, "Shop-Server", ["bravo"]);
  await expect(pair).toContainText("Shop could not open port 80/tcp on alpha, because Web uses it", {
    timeout: 40_000,
  });
  await seenInBoth(page, "pair", "已被 Web 占用", "配置双机互备…");

  await visit(page, "");
  await press(page, "Show Mutual Standby");
  await press(pair, "End Pair…");
  await commit(dialog, "End Pair");
  expect(await bravo.run(["cibadmin", "--query"])).not.toContain("mutual-standby");
});

test("a contradiction is named in the form that makes it, and above the picture", async ({
  page,
  stand,
  webCluster,
}) => {
  const dialog = page.getByRole("dialog");
  const resources = [{ name: "Ledger", type: "ocf:pacemaker:Dummy", parameters: {} }];
  await stand.client.operate({
    type: "group.create",
    clusterId: webCluster.id,
    group: { name: "Books", resources },
  });
  const constraint = (xml: string): Edit => ({ type: "set-element", section: "constraints", id: null, xml });
  await changeDefinition(stand.client, webCluster.id, [
    constraint('<rsc_colocation id="keep-apart" rsc="Shop" with-rsc="Web" score="-INFINITY"/>'),
    { type: "add-dependency", resource: "Ledger", on: "Web" },
  ]);
  await visit(page, "resources/Shop-Server");
  await chooseCommand(page, "Action", "Properties");
  await dialog.getByRole("tab", { name: "Dependencies" }).click();
  await dialog.getByRole("combobox").selectOption("Books");
  await press(dialog, "Add");
  await expect(dialog.locator("[data-warning]")).toContainText("and on different nodes (keep-apart)");
  await seen(page, "conflict-dialog");
  await commit(dialog, "Apply");
  await runsOn(stand, "Shop-Server", []);

  await chooseCommand(page, "View", "Dependencies");
  await expect(page.getByRole("region", { name: "Rules that contradict each other" })).toContainText(
    "keep-apart",
  );
  for (const rule of ["Shop never runs with Web", "Shop-Server starts after Books", "Ledger runs with Web"])
    await expect(page.getByRole("figure")).toContainText(rule);
  await seenInBoth(page, "dependencies", "之后启动");
});

test("pending changes are discarded, or applied as one revision", async ({ page, stand, webCluster }) => {
  const dialog = page.getByRole("dialog");
  const notice = page.getByRole("region", { name: "Pending changes" });
  const ipOf = async (resource: string) =>
    (
      await stand.lab.host("alpha").run(["crm_resource", "--resource", resource, "--get-parameter", "ip"])
    ).trim();
  const saveAddress = async (resource: string, address: string) => {
    await visit(page, `resources/${resource}`);
    await chooseCommand(page, "Action", "Properties");
    await dialog.getByRole("tab", { name: "Parameters" }).click();
    await dialog.getByLabel(/^IP address/).fill(address);
    await press(dialog, "Save as Pending");
  };
  const before = await revisionOf(stand, webCluster);
  const [first, second] = [groupAddress(stand.lab, 6), groupAddress(stand.lab, 7)];
  await saveAddress("Web-Address", first);
  await saveAddress("Shop-Address", first);
  await press(notice, "Review Changes…");
  await expect(dialog.getByRole("alert")).toContainText(first);
  await expect(dialog.getByRole("button", { name: "Apply All" })).toBeDisabled();
  await press(dialog, "Discard All…");
  await press(dialog, "Yes, Discard All");
  await expect(notice).toHaveCount(0);

  await saveAddress("Web-Address", first);
  await saveAddress("Shop-Address", second);
  await page.reload();
  await expect(notice).toContainText("2 changes are pending");
  expect(await ipOf("Web-Address")).toBe(webCluster.address);
  await seenInBoth(page, "pending", "暂存了 2 项", "查看更改…");
  await press(notice, "Review Changes…");
  await dialog.getByText("As pcs or crm commands").click();
  await expect(dialog.locator("[data-commands]")).toContainText(`resource update Shop-Address ip=${second}`);
  await expect(dialog.locator("[data-changes]").first()).toContainText(first);
  await seen(page, "pending-dialog");
  await press(dialog, "Apply All");
  await operationSucceeds(dialog);
  await dialog.getByText("As pcs or crm commands").click();
  await press(dialog, "crm");
  await expect(dialog.locator("[data-commands]")).toContainText(`resource param Web-Address set ip ${first}`);
  await seen(page, "commands");
  await press(dialog, "Close");
  await expect(notice).toHaveCount(0);
  expect([await ipOf("Web-Address"), await ipOf("Shop-Address")]).toEqual([first, second]);
  expect(await revisionOf(stand, webCluster)).toBe(before + 1);
});

test("a scheduled move runs at its time, and a cancelled one does not", async ({ page, stand }) => {
  const dialog = page.getByRole("dialog");
  const at = Math.ceil((Date.now() + 50_000) / 60_000) * 60_000;
  const local = new Date(at - new Date(at).getTimezoneOffset() * 60_000).toISOString().slice(0, 16);
  for (const group of ["Shop", "Web"]) {
    await visit(page, `groups/${group}`);
    await chooseCommand(page, "Action", "Schedule Move");
    await expect(dialog.getByLabel("Time")).toHaveValue(/T02:00$/);
    await dialog.getByLabel("Time").fill("2020-01-01T02:00");
    await expect(dialog.getByRole("alert")).toContainText("in the future");
    await dialog.getByLabel("Time").fill(local);
    await dialog.getByLabel("Time").press("Enter");
    await expect(dialog).toContainText(`${group} moves to`);
  }
  await visit(page, "planning/scheduled-moves");
  await press(page.getByRole("row", { name: /Shop/ }), "Cancel Move");
  expect(await locate(stand, "bravo", "Web-Server")).toEqual(["alpha"]);
  await expect(page.getByRole("row", { name: /Web/ })).toContainText("Moved", { timeout: 150_000 });
  expect(Date.now()).toBeGreaterThan(at);
  await runsOn(stand, "Web-Server", ["bravo"]);
  await runsOn(stand, "Shop-Server", ["bravo"]);
  await seenInBoth(page, "moves", "已切换", "新建定时切换…");
  await page.getByRole("link", { name: "Show steps" }).click();
  await page.getByText("As pcs or crm commands").click();
  await expect(page.locator("[data-commands]")).toContainText("pcs resource move-with-constraint Web bravo");
});

test("the last node keeps the important group, and the other starts when there is room again", async ({
  page,
  stand,
}) => {
  const dialog = page.getByRole("dialog");
  const field = (row: string, label: string) => dialog.getByRole("group", { name: row }).getByLabel(label);
  await page.getByRole("link", { name: "Priorities" }).click();
  await press(page, "Set Priorities and Needs…");
  for (const node of ["alpha", "bravo"]) await field(node, "Memory").fill("4000");
  await field("Web", "Priority").fill("high");
  await expect(dialog).toContainText("Enter a whole number");
  await field("Web", "Priority").fill("10");
  await field("Web", "Memory").fill("5000");
  await expect(dialog).toContainText("Web needs more than any node offers");
  for (const group of ["Web", "Shop"]) await field(group, "Memory").fill("3000");
  await expect(dialog).toContainText("Needed memory");
  await seen(page, "priorities-dialog");
  await commit(dialog, "Apply");
  await expect(page.getByRole("row", { name: /^Shop/ }).getByText("Does not run")).toHaveCount(2);
  await expect(page.getByText("survives no further failure")).toBeVisible();
  await seenInBoth(page, "priorities", "不运行", "设置优先级与资源需求…");

  // So that the fenced node takes nothing when it is back.
  await stand.lab.host("alpha").run(["systemctl", "mask", "pacemaker"]);
  await stand.lab.host("alpha").crash();
  await runsOn(stand, "Web-Server", ["bravo"]);
  await runsOn(stand, "Shop-Address", []);
  await visit(page, "");
  await expect(page.getByText("The remaining nodes have no room for Shop")).toBeVisible({ timeout: 60_000 });
  await seen(page, "no-room");
  await until(
    "alpha is back",
    120,
    async () => (await stand.lab.host("alpha").exec(["systemctl", "unmask", "pacemaker"])).code === 0,
  );
  await stand.lab.host("alpha").run(["systemctl", "start", "pacemaker"]);
  await runsOn(stand, "Shop-Server", ["alpha"]);
});
