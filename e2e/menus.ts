import { expect, type Locator, type Page } from "@playwright/test";

type Name = string | RegExp;

/** Chooses a command in a menu of the menu bar, also in a submenu. */
export async function chooseCommand(page: Page, menu: Name, name: Name): Promise<void> {
  await (await commandIn(page, menu, name)).click();
}

/** Chooses the first result of the top bar's search. */
export async function searchCommand(page: Page, words: string): Promise<void> {
  await page.keyboard.press("Control+K");
  await page.getByRole("combobox").fill(words);
  await page.keyboard.press("Enter");
}

/** Opens New Cluster from the dashboard's button. */
export function openNewCluster(page: Page): Promise<void> {
  const buttons = page.getByRole("button", { name: /New Cluster/ });
  return buttons.first().click();
}

/** Opens the properties of the object at this address. */
export async function openProperties(page: Page, url: string, tab?: string): Promise<void> {
  await page.goto(url);
  await page.getByRole("toolbar").getByRole("button", { name: "Properties" }).click();
  const dialog = page.getByRole("dialog");
  if (tab) await dialog.getByRole("tab", { name: tab }).click();
  else await expect(dialog.getByLabel("Description")).toBeVisible();
}

/** Opens a menu of the menu bar and the submenus down to a command, and returns the command. */
export async function commandIn(page: Page, menu: Name, name: Name): Promise<Locator> {
  // Menus are almost empty until the page has loaded the state and the user's rights.
  await page.locator("[data-live=live]").waitFor({ state: "attached" });
  await page.getByRole("menubar").getByRole("menuitem", { name: menu }).click();
  return openedCommand(page, name);
}

/** Finds a command in the open menu. Opens its submenus one after the other if necessary. */
export async function openedCommand(page: Page, name: Name): Promise<Locator> {
  const menu = page.getByRole("menu").first();
  await menu.getByRole("menuitem").first().waitFor();
  const found = await search(page, menu, name);
  if (!found) throw new Error(`no command ${name} in the menu: ${await menu.ariaSnapshot()}`);
  return found;
}

async function search(page: Page, menu: Locator, name: Name): Promise<Locator | null> {
  const item = menu.getByRole("menuitem", { name });
  if ((await item.count()) > 0) return item.first();
  for (const trigger of await menu.locator("[role=menuitem][aria-haspopup=menu]").all()) {
    // By keyboard, because an open submenu blocks the mouse on the other items for a moment.
    await trigger.press("ArrowRight");
    await expect(trigger).toHaveAttribute("aria-expanded", "true");
    const submenu = page.locator(`[id="${await trigger.getAttribute("aria-controls")}"]`);
    await submenu.getByRole("menuitem").first().waitFor();
    const found = await search(page, submenu, name);
    if (found) return found;
    await submenu.getByRole("menuitem").first().press("ArrowLeft");
    await expect(trigger).toHaveAttribute("aria-expanded", "false");
  }
  return null;
}
