import { seenInEveryLook } from "@/e2e/every-look";
import { testFailures } from "@/e2e/failure-scenes";
import { seen } from "@/e2e/seen";
import { expect, locate, test } from "@/e2e/stand";
import { createStorage } from "@/e2e/storage-screen";
import { whileConsoleHangs } from "@/e2e/while-console-hangs";
import { DatabaseClient } from "@/features/database-replication/testing/database-client";
import { makeThreeApplications, threeAddresses, UPLOADS } from "@/lab/stand/three-applications";

test.use({ standName: "pages", checksServices: true });
test.describe.configure({ mode: "serial", timeout: 400_000 });

const SLOW = { timeout: 120_000 };
let clusterId: string;
let home: string;

test.beforeAll(async ({ stand }) => {
  test.setTimeout(900_000);
  const alpha = stand.lab.host("alpha");
  const shop = new DatabaseClient("postgresql", "Shop", threeAddresses(stand).Shop, "", alpha);
  clusterId = await makeThreeApplications(stand, "pair", () => shop.seed(alpha));
  await stand.client.operate({ type: "fencing.test", clusterId, device: "power-switch" });
  home = `${stand.console.url}/clusters/${clusterId}`;
});

test("each application is once in the tree, the table and the picture", async ({ signedIn: page }) => {
  await page.goto(home);
  await expect(page.locator("main [data-row]")).toHaveText(
    [/^Shop.*alphaPostgreSQLProtected.*Nothing/, /^Site.*Web farm/, /^Web.*Protected.*Up to/],
    SLOW,
  );
  await expect(page.getByRole("treeitem", { name: /^(Shop|Site|Web)/ })).toHaveCount(3);
  await expect(page.locator("[data-group=Shop][data-owner=alpha]")).toContainText("Primary");
  await expect(page.locator("[data-standby=Shop][data-owner=bravo]")).toContainText("Standby");
  await expect(page.locator("[data-node=alpha] [data-load]")).toContainText(/CPU \d+ %/, SLOW);
  await expect(page.locator("main")).not.toContainText("Replicas");
});

test("the search and Planning know the parts of an application", async ({ signedIn: page }) => {
  await page.keyboard.press("Control+k");
  await page.getByRole("dialog").getByRole("combobox").fill("Shop");
  await expect(page.getByRole("option")).toContainText([/^ShopGroup/, /^Shop-ReplicasPart of Shop/]);
  await seen(page, "search");
  await page.goto(`${home}/planning/dependencies`);
  await expect(page.locator("main h2 + div > div")).toHaveText([/^Web/, /^Site/]);
  await seen(page, "dependencies");
});

test("a database's page says how to connect and where its copies are", async ({ signedIn: page, stand }) => {
  await page.goto(`${home}/groups/Shop`);
  const [primary] = await locate(stand, "alpha", "Shop");
  const top = page.locator("[data-details=Shop]");
  await expect(top.getByRole("button", { name: `Copy ${threeAddresses(stand).Shop}:5432` })).toBeVisible();
  await expect(top).toContainText(`psql -h ${threeAddresses(stand).Shop} -p 5432`);
  await expect(top.locator("[data-copy]")).toHaveText([
    new RegExp(`^${primary}Primary.*free of`),
    /Standbycurrent/,
  ]);
  await expect(top).toContainText(
    /would take over.*would lose nothing that is saved in PostgreSQL.*synchronous.*No recent drill/,
  );
  await page.setViewportSize({ width: 1280, height: 800 });
  await expect(page.getByRole("tab", { name: "Resources" })).toBeInViewport({ ratio: 1 });
  await expect(page.locator("main [data-row=Shop-Database]")).toBeVisible();
  await top.getByRole("button", { name: "More" }).click();
  await expect(page.getByRole("menuitem", { name: "Properties" })).toBeVisible();
  await page.keyboard.press("Escape");
  for (const [tab, text] of [
    ["Data and Snapshots", /A failover would lose nothing/],
    ["Events", /Shop-Database/],
    ["Log", /Shop-Database/],
  ] as const) {
    await page.getByRole("tab", { name: tab, exact: true }).click();
    await expect(page.getByRole("tabpanel", { name: tab })).toContainText(text, SLOW);
    await seen(page, `tab-${tab}`);
  }
});

test("Storage has one row for each database and folder", async ({ signedIn: page }) => {
  await page.goto(`${home}/storage`);
  await expect(page.locator("[data-data-set]")).toContainText([
    /^ShopPostgreSQLProtected.*\/var\/lib\/postgresql.*free of/,
    new RegExp(`^WebSynchronised folderProtected.*${UPLOADS}.*free of`),
  ]);
  await page.getByLabel("Show all details").check();
  await expect(page.locator("[data-copies]")).toHaveCount(2);
  await seen(page, "storage-open");
});

test("a database in the gallery leads to the replicated database, whose form checks the address", async ({
  signedIn: page,
  stand,
}) => {
  const dialog = page.getByRole("dialog");
  await page.goto(home);
  await page.getByRole("toolbar").getByRole("button", { name: "New Application" }).click();
  await dialog.getByRole("radio", { name: /^MariaDB/ }).check();
  await dialog.getByRole("radio", { name: /^Replicate the database/ }).check();
  await seen(page, "gallery");
  await dialog.getByRole("button", { name: "Next" }).click();
  await expect(dialog.getByLabel("Engine")).toHaveValue("mariadb");
  await dialog.getByLabel("Address for clients").fill(stand.lab.host("bravo").addresses.public);
  await expect(dialog).toContainText("Another machine uses this address.", SLOW);
});

test("the form of a web farm checks its address on the first page", async ({ signedIn: page, stand }) => {
  const dialog = page.getByRole("dialog");
  await page.goto(`${home}/farms`);
  await page
    .getByRole("main")
    .getByRole("button", { name: /^New Web Farm/ })
    .click();
  await dialog.getByLabel("Address for clients").fill(stand.lab.host("bravo").addresses.public);
  await expect(dialog).toContainText("Another machine uses this address.", SLOW);
  await expect(dialog.getByRole("button", { name: "Next" })).toBeDisabled();
});

test("the form of a replicated database says what the nodes lack", async ({ signedIn: page }) => {
  const dialog = page.getByRole("dialog");
  await page.goto(`${home}/storage`);
  await createStorage(page, "New Replicated Database…");
  await expect(dialog.getByRole("status")).toContainText("Shop-Database", SLOW);
  await dialog.getByLabel("Engine").selectOption("mariadb");
  await expect(dialog.getByRole("status")).toContainText(
    /on alpha. Install the package mariadb-server .*on bravo/,
    SLOW,
  );
  await seen(page, "database-check");
});

test("the healthy pages read well in every look", ({ signedIn: page }) =>
  seenInEveryLook(
    page,
    pagesOf("healthy", ["", "/groups/Shop", "/groups/Site", "/storage", "/configuration"]),
  ));

test("nothing is green while the console hangs", async ({ signedIn: page, stand }) => {
  const green = page.locator("main .text-good").filter({ visible: true });
  for (const [place, good] of [
    ["", "Serving"],
    ["/farms", "Serving"],
    ["/groups/Site", "Serving"],
    ["/groups/Shop", "Protected"],
    ["/storage", "Protected"],
    ["/availability", "Answers now"],
    ["/firewall", "5405"],
  ] as const) {
    await page.goto(home + place);
    await expect(page.locator("main")).toContainText(good, SLOW);
    await whileConsoleHangs(page, stand, async () => {
      await expect.soft(green, place).toHaveText([], { timeout: 2000 });
      await seen(page, `silent${place.replaceAll("/", "-")}`);
    });
    await expect(page.locator("main")).toContainText(good, SLOW);
  }
});

test("a drained server and a copy that is behind are not green", async ({ signedIn: page, stand }) => {
  await stand.client.operate({ type: "farm.drain", clusterId, resource: "Site-Balancer", node: "bravo" });
  await stand.lab.host("bravo").unplug("private");
  await page.goto(home);
  await expect(page.locator("[data-group=Site][data-owner=bravo]")).toContainText("Drained", SLOW);
  await expect(page.locator("[data-standby=Shop]")).toContainText("behind", SLOW);
  await expect(page.locator("main [data-row=Shop]")).toContainText(/Online, at risk.*Not protected/);
  await expect(page.getByRole("treeitem", { name: "Shop" }).getByTitle("Online, at risk")).toBeVisible();
  await seenInEveryLook(page, pagesOf("broken", ["", "/groups/Shop", "/storage", "/events"]));
  // By now the standby has failed to rejoin. The cable is still the cause.
  await page.goto(home);
  await expect(page.locator("[data-attention^=network-down]")).toContainText("At risk for this reason: Shop");
  await page.goto(`${home}/events`);
  await expect(page.getByRole("row").filter({ hasText: "Data no longer protected" }).first()).toContainText(
    "Shop",
  );
  await stand.lab.host("bravo").plug("private");
  await stand.client.operate({ type: "farm.resume", clusterId, resource: "Site-Balancer", node: "bravo" });
});

test.describe("failures", () => {
  /** The farm, which keeps serving, and the parts of the database. */
  const unnamed = /Site|Replicas|Shop-Database/;
  testFailures(async (stand) => {
    const { Shop, Web, Site } = threeAddresses(stand);
    return {
      clusterId,
      services: {
        Shop: { address: Shop, port: 5432 },
        Web: { address: Web, port: 80 },
        Site: { address: Site, port: 80, isFarm: true },
      },
      outdate: (standby) => standby.run(["systemctl", "stop", "pacemaker"], { timeoutMs: 120_000 }),
    };
  }, unnamed);
});

test("a drill kills the database's process, and the database comes back", async ({ stand }) => {
  const isProtected = () =>
    stand.client.waitForState("the database is protected", 240, ({ clusters }) => {
      const cluster = clusters[clusterId];
      return cluster?.state === "up" && cluster.databases[0]?.state === "protected";
    });
  await isProtected();
  const plan = {
    failure: { kind: "service-killed" as const, resource: "Shop-Database" },
    probes: [{ group: "Shop", address: threeAddresses(stand).Shop, port: 5432 }],
    promisedMs: 120_000,
  };
  const [primary] = await locate(stand, "alpha", "Shop");
  const { id, steps } = await stand.client.operate({ type: "drill.run", clusterId, plan }, { seconds: 300 });
  expect(steps.find(({ title }) => title.code === "step.drill-kill")?.node).toBe(primary);
  const { drill } = await stand.client.call("getDrill", { params: { id: clusterId, drill: id } });
  expect(drill.measure?.probes).toMatchObject([{ back: true }]);
  expect(drill.measure?.probes[0]?.outageMs).toBeGreaterThan(0);
});

const pagesOf = (state: string, places: string[]) =>
  Object.fromEntries(places.map((place) => [state + place.replaceAll("/", "-"), home + place]));
