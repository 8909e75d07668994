import { chooseCommand } from "@/e2e/menus";
import { operationSucceeds } from "@/e2e/operation-succeeds";
import { seen } from "@/e2e/seen";
import { expect, locate, test } from "@/e2e/stand";

test("on a phone a group is found, moved, taken offline and brought online with the thumb", async ({
  signedIn: page,
  stand,
  webCluster,
}) => {
  const home = `${stand.console.url}/clusters/${webCluster.id}`;
  const bar = page.getByRole("navigation", { name: "Tree and commands" });
  const dialog = page.getByRole("dialog");
  const command = (name: string) => bar.getByRole("button", { name });
  const ends = async () => {
    await operationSucceeds(dialog);
    await dialog.getByRole("button", { name: "Close" }).last().click();
    await expect(dialog).toHaveCount(0);
  };
  await page.setViewportSize({ width: 390, height: 844 });

  await test.step("the dashboard says who serves", async () => {
    const [owner = ""] = await locate(stand, "alpha", "Web-Server");
    await page.goto(stand.console.url);
    await expect(page.locator(`[data-group=Web][data-owner=${owner}]`)).toBeVisible();
    await seen(page, "phone-dashboard");
  });

  await test.step("the tree is behind a button and leads to the group, with what is in it", async () => {
    await command("Objects").click();
    await seen(page, "phone-tree");
    await dialog.getByRole("treeitem", { name: "Web", exact: true }).click();
    await expect(dialog).toHaveCount(0);
    await expect(page).toHaveURL(`${home}/groups/Web`);
    await expect(page.locator("[data-details=Web]")).toContainText("Online");
    await expect(page.locator("[data-row=Web-Server]")).toContainText("Online");
    await seen(page, "phone-group");
  });

  await test.step("it is moved", async () => {
    const [from = ""] = await locate(stand, "alpha", "Web-Server");
    const to = from === "alpha" ? "bravo" : "alpha";
    await command("Move Group").click();
    await dialog.getByRole("radio", { name: to }).check();
    await seen(page, "phone-move");
    await dialog.getByRole("button", { name: "Move", exact: true }).click();
    await ends();
    expect(await locate(stand, "alpha", "Web-Server")).toEqual([to]);
  });

  await test.step("it is taken offline and brought online; what cannot act now says why", async () => {
    await command("Take Offline").click();
    await dialog.getByRole("button", { name: "Take group offline" }).click();
    await ends();
    expect(await locate(stand, "alpha", "Web-Server")).toEqual([]);
    await command("Commands").click();
    await expect(dialog.getByRole("button", { name: /Take Offline/ })).toContainText(
      "It is offline already.",
    );
    await seen(page, "phone-commands");
    await dialog.getByRole("button", { name: "Close" }).click();
    await command("Bring Online").click();
    await ends();
    expect((await locate(stand, "alpha", "Web-Server")).length).toBe(1);
  });

  await test.step("no page scrolls sideways, neither here nor at 200 % zoom", async () => {
    const places = ["", "/groups", "/nodes/alpha", "/events", "/history", "/drills", "/logs", "/storage"];
    for (const size of [
      { width: 390, height: 844 },
      { width: 640, height: 400 },
    ]) {
      await page.setViewportSize(size);
      for (const place of places) {
        await page.goto(`${home}${place}`);
        await expect(page.locator("[data-live=live]")).toBeAttached();
        await expect(page.locator("main")).not.toBeEmpty();
        const tooWide = () => page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
        await expect.poll(tooWide, { message: `${place} at ${size.width}` }).toBeLessThanOrEqual(0);
      }
      await page.goto(stand.console.url);
      await expect(page.locator("[data-group=Web]")).toBeVisible();
      await page.screenshot({ path: test.info().outputPath(`dashboard-${size.width}.png`) });
    }
  });
});

test("tree, menus and search offer what concerns the object", async ({
  signedIn: page,
  stand,
  webCluster,
}) => {
  const home = `${stand.console.url}/clusters/${webCluster.id}`;
  const line = (name: string) => page.getByRole("treeitem", { name, exact: true });
  const dialog = page.getByRole("dialog");

  await test.step("a click selects, the arrow and a double click fold", async () => {
    await page.goto(stand.console.url);
    await line("webpair").click();
    await expect(page).toHaveURL(home);
    await expect(line("webpair")).toHaveAttribute("aria-expanded", "true");
    await line("webpair").locator("[data-fold]").click();
    await expect(line("webpair")).toHaveAttribute("aria-expanded", "false");
    await line("webpair").dblclick();
    await expect(line("webpair")).toHaveAttribute("aria-expanded", "true");
  });

  await test.step("a group shows its resources and its own details", async () => {
    await line("Web").click();
    for (const name of ["Web-Address", "Web-Server"])
      await expect(page.locator(`main [data-row=${name}]`)).toBeVisible();
    await expect(page.locator("[data-details=Web]")).toContainText("Can fail over");
  });

  await test.step("its context menu fits the window and names the nodes to move to", async () => {
    await page.setViewportSize({ width: 1280, height: 700 });
    await line("Web").click({ button: "right" });
    const menu = page.getByRole("menu").first();
    await expect(menu.getByRole("menuitem", { name: "Properties" })).toBeInViewport({ ratio: 1 });
    expect(await menu.getByRole("menuitem").count()).toBeLessThanOrEqual(12);
    const [owner = ""] = await locate(stand, "alpha", "Web-Server");
    const other = owner === "alpha" ? "bravo" : "alpha";
    await menu.getByRole("menuitem", { name: "Move Group" }).press("ArrowRight");
    await page.getByRole("menuitem", { name: other, exact: true }).click();
    await expect(dialog.getByRole("radio", { name: other })).toBeChecked();
    await page.keyboard.press("Escape");
    await expect(dialog).toHaveCount(0);
  });

  await test.step("the search finds commands, also by their Windows names, and gives the focus back", async () => {
    await page.goto(stand.console.url);
    await expect(page.locator("[data-live=live]")).toBeVisible();
    await line("Dashboard").focus();
    const find = async (words: string, option: RegExp) => {
      await page.keyboard.press("Control+K");
      await page.getByRole("combobox", { name: "Search" }).fill(words);
      await page.getByRole("option", { name: option }).click();
    };
    await find("failover web", /^Move Group: Web\s*Group in webpair$/);
    await expect(dialog.getByRole("radio", { name: /alpha|bravo/ }).first()).toBeVisible();
    await page.keyboard.press("Escape");
    await expect(dialog).toHaveCount(0);
    await expect(line("Dashboard")).toBeFocused();
  });

  await test.step("on the dashboard commands act on the only cluster", async () => {
    await chooseCommand(page, "File", "New Group…");
    await expect(dialog.getByRole("textbox", { name: /^Name/ })).toBeVisible();
    await page.keyboard.press("Escape");
    await expect(dialog).toHaveCount(0);
  });

  await test.step("the help leads from servers to an application, and explains the terms", async () => {
    await chooseCommand(page, "Help", "First Steps");
    await expect(page.getByRole("main").getByRole("button", { name: "New Application…" })).toBeEnabled();
    await seen(page, "first-steps");
    await chooseCommand(page, "Help", "Word List");
    await expect(page.getByRole("row", { name: /^Drain/ })).toContainText("Pause ▸ Drain Roles");
    await seen(page, "word-list");
  });

  await test.step("F1 explains a dialog without losing its answers, and elsewhere opens the manual", async () => {
    await chooseCommand(page, "View", "Dashboard");
    await chooseCommand(page, "File", "New Group…");
    const name = dialog.getByRole("textbox", { name: /^Name/ });
    await name.fill("Shop");
    await name.press("F1");
    await expect(page.getByRole("dialog", { name: "Help: Groups and resources" })).toContainText("same node");
    await seen(page, "dialog-help");
    await page.keyboard.press("Escape");
    await expect(name).toBeFocused();
    await expect(name).toHaveValue("Shop");
    await page.keyboard.press("Escape");
    await expect(dialog).toHaveCount(0);
    await page.keyboard.press("F1");
    await expect(page.getByLabel("Search the manual")).toBeVisible();
  });

  await test.step("F1 opens the section about the page, and the top bar's search leads into the manual", async () => {
    await page.goto(`${stand.console.url}/notifications`);
    await expect(page.getByRole("heading", { name: "Notifications" }).first()).toBeVisible();
    await page.keyboard.press("F1");
    await expect(page.locator("#set-up-notifications")).toBeInViewport();
    await page.keyboard.press("Control+K");
    await dialog.getByRole("combobox").fill("does not join");
    await page.keyboard.press("Enter");
    await expect(page.getByRole("heading", { name: "A server does not join" })).toBeVisible();
    await seen(page, "manual-from-search");
    await page.getByLabel("Search the manual").fill("");
  });

  await test.step("a task is two clicks from the manual's contents, and the search finds Chinese words", async () => {
    const contents = page.getByRole("navigation", { name: "Chapters" });
    await contents.getByText("People and security").click();
    await contents.getByRole("link", { name: /only owner/ }).click();
    await expect(page.getByRole("heading", { name: /only owner/ })).toBeInViewport();
    await seen(page, "manual");
    await page.reload();
    await expect(page.getByRole("heading", { name: /only owner/ })).toBeInViewport();
    await page.getByRole("button", { name: "中文" }).click();
    await page.getByLabel("搜索手册").fill("看门狗");
    await expect(page.getByRole("heading", { name: "不用隔离设备的隔离", level: 2 })).toBeInViewport();
    await expect(page.getByRole("heading", { name: "术语表" })).toHaveCount(0);
    await seen(page, "manual-zh");
  });
});

test("a button takes no click until the page's scripts have arrived", async ({ signedIn: page, stand }) => {
  let release = () => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route("**/_next/static/**/*.js", async (route) => {
    await released;
    await route.continue();
  });
  await page.goto(stand.console.url, { waitUntil: "commit" });
  const account = page.getByRole("button", { name: "Account" });
  await expect(account).toBeVisible();
  await expect(page.locator("[inert]", { has: account })).toHaveCount(1);
  const click = account.click();
  release();
  await click;
  await expect(page.getByRole("dialog")).toContainText("New Token");
});
