import { chromium, type Locator, type Page } from "@playwright/test";
import { closeWhenDone } from "@/e2e/operation-succeeds";
import config from "@/e2e/playwright.config";
import { enterPasswordIfAsked, signIn } from "@/e2e/stand";
import type { Stand } from "@/lab/stand/stand";

/** A browser on a cluster's Storage page, for tests on hosts with their own kernel. */
export interface StorageScreen {
  page: Page;
  dialog: Locator;
  /** `panel`: the title of the panel that has the button. */
  press(button: string, panel?: string): Promise<void>;
  /** Chooses a command of the button New. */
  create(command: string): Promise<void>;
  openTab(name: "Disks, Databases and Folders" | "Devices" | "Connections"): Promise<void>;
  /** Gives a reason if one is needed, presses the dialog's button, waits until the operation has succeeded, and closes the dialog. */
  commit(button: string): Promise<void>;
  /** Waits for a text, and takes a screenshot. */
  shows(text: string | RegExp, screenshot: string): Promise<void>;
  close(): Promise<void>;
}

export async function createStorage(page: Page, command: string): Promise<void> {
  await page.getByRole("main").getByRole("button", { name: "New", exact: true }).click();
  await page.getByRole("menuitem", { name: command }).click();
}

export async function openStorageScreen(stand: Stand, clusterId: string): Promise<StorageScreen> {
  const browser = await chromium.launch(config.use?.launchOptions);
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, reducedMotion: "reduce" });
  page.setDefaultTimeout(45_000);
  // As after a click on Show all details.
  await page.addInitScript(() => localStorage.setItem("understudy storage details", "true"));
  await signIn(page, stand);
  await page.goto(`${stand.console.url}/clusters/${clusterId}/storage`);
  const dialog = page.getByRole("dialog");
  const shoot = (name: string) =>
    page.screenshot({ path: `test-results/${name.toLowerCase().replaceAll(" ", "-")}.png` });
  return {
    page,
    dialog,
    press: (name, panel) =>
      (panel ? page.getByRole("region", { name: panel }) : page)
        .getByRole("button", { name, exact: true })
        .first()
        .click(),
    create: (command) => createStorage(page, command),
    async openTab(name) {
      await page.getByRole("tab", { name }).click();
      await page.getByRole("tab", { name, selected: true }).waitFor();
    },
    async commit(name) {
      const reason = dialog.getByLabel(/^Why/);
      await dialog.getByRole("button", { name, exact: true }).waitFor();
      if (await reason.isVisible()) await reason.fill("A test");
      await shoot(name);
      await dialog.getByRole("button", { name, exact: true }).click();
      await dialog.locator("[data-operation], [autocomplete=current-password]").waitFor();
      await enterPasswordIfAsked(dialog, stand);
      await closeWhenDone(dialog, 300_000);
    },
    async shows(text, screenshot) {
      await page.getByText(text).first().waitFor({ timeout: 90_000 });
      await page
        .getByText(text)
        .first()
        .scrollIntoViewIfNeeded()
        .catch(() => undefined);
      await shoot(screenshot);
    },
    close: () => browser.close(),
  };
}
