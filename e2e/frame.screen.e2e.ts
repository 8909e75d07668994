import { expect, test } from "@/e2e/console-alone";
import { chooseCommand } from "@/e2e/menus";
import { seen } from "@/e2e/seen";

test("tree, menus and search offer what concerns the object", async ({ signedIn: page, stand, recorded }) => {
  const home = `${stand.console.url}/clusters/${recorded.id}`;
  const line = (name: string) => page.getByRole("treeitem", { name, exact: true });
  const dialog = page.getByRole("dialog");

  await test.step("a click selects, the arrow and a double click fold", async () => {
    await page.goto(stand.console.url);
    await line("site1").click();
    await expect(page).toHaveURL(home);
    await expect(line("site1")).toHaveAttribute("aria-expanded", "true");
    await line("site1").locator("[data-fold]").click();
    await expect(line("site1")).toHaveAttribute("aria-expanded", "false");
    await line("site1").dblclick();
    await expect(line("site1")).toHaveAttribute("aria-expanded", "true");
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
    const other = recorded.groups.Web?.owner === "site1-alpha" ? "site1-bravo" : "site1-alpha";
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
    await find("failover web", /^Move Group: Web\s*Group in site1$/);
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
    await expect(page.locator("[data-live=live]")).toBeVisible();
    await page.keyboard.press("F1");
    await expect(page.getByRole("heading", { name: "Set up notifications" })).toBeInViewport();
    await page.keyboard.press("Control+K");
    await dialog.getByRole("combobox").fill("does not join");
    await page.keyboard.press("Enter");
    await expect(page.getByLabel("Search the manual")).toHaveValue("does not join");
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

test("everything needed to find a group and its verbs works without a mouse", async ({
  signedIn: page,
  stand,
  recorded,
}) => {
  await test.step("the palette finds a group by a part of its name", async () => {
    await expect(page.locator("[data-live=live]")).toBeVisible();
    await page.keyboard.press("Control+k");
    await expect(page.getByRole("combobox")).toBeFocused();
    await page.keyboard.type("web");
    const group = page.getByRole("option", { name: /^Web\s*Group in site1$/ });
    await expect(group).toBeVisible();
    const options = await page.getByRole("option").allTextContents();
    const index = options.findIndex((text) => /^Web\s*Group in/.test(text));
    for (let at = 0; at < index; at++) await page.keyboard.press("ArrowDown");
    await page.keyboard.press("Enter");
    await expect(page).toHaveURL(`${stand.console.url}/clusters/${recorded.id}/groups/Web`);
  });

  await test.step("the context-menu key opens the same verbs, greyed with a reason where they cannot act", async () => {
    await page.goto(`${stand.console.url}/clusters/${recorded.id}/groups`);
    const row = page.locator("[data-row=Web]");
    await row.focus();
    await page.keyboard.press("Shift+F10");
    const move = page.getByRole("menuitem", { name: "Move Group" });
    await expect(move).toBeVisible();
    await expect(page.getByRole("menuitem", { name: /Replace Cluster Key/ })).toHaveCount(0);
    await move.press("ArrowRight");
    await expect(page.getByRole("menuitem", { name: "Select Node…" })).toBeVisible();
    for (const _ of ["submenu", "menu"]) await page.keyboard.press("Escape");
    await expect(page.getByRole("menu")).toHaveCount(0);
  });

  await test.step("Alt+Enter shows the properties of the chosen row", async () => {
    await page.keyboard.press("Alt+Enter");
    await expect(page.getByRole("dialog")).toContainText("Web");
    await page.keyboard.press("Escape");
    await expect(page.getByRole("dialog")).toHaveCount(0);
  });

  await test.step("the tree is walked with arrows", async () => {
    await page.goto(`${stand.console.url}/`);
    const tree = page.getByRole("tree");
    await tree.getByRole("treeitem").first().focus();
    await page.keyboard.press("ArrowDown");
    await page.keyboard.press("Enter");
    await expect(page).toHaveURL(`${stand.console.url}/clusters/${recorded.id}`);
  });
});

test("a list is found by its filter, and keeps its columns, widths and order in this browser", async ({
  signedIn: page,
  stand,
  recorded,
}) => {
  await page.goto(`${stand.console.url}/clusters/${recorded.id}/resources`);
  const header = (name: string) => page.getByRole("columnheader", { name });
  const first = page.locator("main [data-row]").first();
  await expect(first).toHaveAttribute("data-row", "Web-Address");

  await test.step("the slash goes to the filter, Escape clears it", async () => {
    await page.keyboard.press("/");
    await page.keyboard.type("server");
    await expect(page.getByRole("main").getByText("1 of 2")).toBeVisible();
    await expect(first).toHaveAttribute("data-row", "Web-Server");
    await page.keyboard.press("Escape");
    await expect(page.locator("main [data-row]")).toHaveCount(2);
  });

  const width = async () => (await header("Name").boundingBox())?.width ?? 0;
  const before = await width();
  await test.step("the order, a width and the columns are changed", async () => {
    await header("Name").getByRole("button").click();
    await expect(first).toHaveAttribute("data-row", "Web-Server");
    await header("Name").getByRole("button").press("Shift+ArrowRight");
    await header("Owner").click({ button: "right" });
    await page.getByRole("menuitemcheckbox", { name: "Owner" }).click();
    await page.keyboard.press("Escape");
    await expect(header("Owner")).toHaveCount(0);
    expect(await width()).toBeGreaterThan(before);
    const line = page.getByRole("treeitem", { name: "Groups" });
    await line.focus();
    await page.keyboard.press("Alt+ArrowLeft");
    await expect(line).toHaveAttribute("aria-expanded", "false");
  });

  await test.step("all of it is there after a reload", async () => {
    const left = await width();
    await page.reload();
    await expect(first).toHaveAttribute("data-row", "Web-Server");
    await expect(header("Owner")).toHaveCount(0);
    expect(await width()).toBe(left);
    await expect(page.getByRole("treeitem", { name: "Groups" })).toHaveAttribute("aria-expanded", "false");
    await seen(page, "kept-list");
  });
});
