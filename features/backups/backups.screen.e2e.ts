import { mkdir, mkdtemp, readdir, rename, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Page } from "@playwright/test";
import { expect, test } from "@/e2e/console-alone";
import { seen } from "@/e2e/seen";
import type { ConsoleStand } from "@/lab/stand/stand";

let folder: string;
test.beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), "understudy-backups-"));
  await mkdir(join(folder, "mounted"));
});
test.afterAll(() => rm(folder, { recursive: true, force: true }));

test("an owner sets up backups, makes one, and sees on the dashboard when one fails", async ({
  signedIn: page,
  stand,
}) => {
  const path = join(folder, "mounted");
  const inLanguage = async (value: "en" | "zh") => {
    await page.context().addCookies([{ name: "understudy-language", value, url: stand.console.url }]);
    await page.reload();
  };
  await page.goto(`${stand.console.url}/backups`);
  await expect(page.getByText("Backups are not set up")).toBeVisible();
  await seen(page, "backups-empty");

  await page.getByRole("button", { name: "Set Up Backups…" }).click();
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel(/^Directory/).fill(join(folder, "missing"));
  await dialog.getByLabel(/^Passphrase/).fill("a long passphrase");
  await dialog.getByLabel(/^Repeat the passphrase/).fill("a long pass phrase");
  await expect(dialog.getByRole("button", { name: "Save" })).toBeDisabled();
  await dialog.getByLabel(/^Repeat the passphrase/).fill("a long passphrase");
  await save(page, stand);
  await expect(dialog.getByText(/missing does not exist. Create or mount it/).first()).toBeVisible();
  await seen(page, "backups-settings");
  await dialog.getByLabel("Store backups in").selectOption("s3");
  await seen(page, "backups-settings-store");
  await dialog.getByLabel("Store backups in").selectOption("directory");
  await dialog.getByLabel(/^Directory/).fill(path);
  await save(page, stand);
  await expect(dialog).toBeHidden();

  await page.getByRole("button", { name: "Back Up Now" }).click();
  await expect(page.locator("[data-last-backup]")).toBeVisible({ timeout: 60_000 });
  expect(await readdir(path)).toEqual([expect.stringMatching(/^understudy-\d{8}T\d{9}Z\.backup$/)]);
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Download" }).click();
  expect([(await download).suggestedFilename()]).toEqual(await readdir(path));
  await seen(page, "backups");
  await inLanguage("zh");
  await expect(page.getByText("最近一次成功的备份")).toBeVisible();
  await seen(page, "backups-zh");
  await page.getByRole("button", { name: "设置…" }).click();
  await seen(page, "backups-settings-zh");
  await inLanguage("en");

  await rename(path, join(folder, "unmounted"));
  await page.getByRole("button", { name: "Back Up Now" }).click();
  await expect(page.locator("[data-backup=failed]")).toBeVisible({ timeout: 60_000 });
  await page.goto(stand.console.url);
  const item = page.locator("[data-attention='backup-overdue:console']");
  await expect(item).toContainText("The console's last backup failed.");
  await expect(item).toContainText("mounted does not exist");
  await seen(page, "backup-failed");
  await item.getByRole("button", { name: "Open Backups" }).click();
  await expect(page).toHaveURL(/\/backups$/);

  await rename(join(folder, "unmounted"), path);
  await page.getByRole("button", { name: "Back Up Now" }).click();
  await expect(page.locator("[data-backup=succeeded]")).toHaveCount(2, { timeout: 60_000 });
  // Later tests of this console need no backups.
  await page.getByRole("button", { name: "Settings…" }).click();
  await dialog.getByLabel("Back up every day").uncheck();
  await save(page, stand);
  await expect(dialog).toBeHidden();
  await expect(page.getByText("If this backup is encrypted")).toBeVisible();
  await page.setViewportSize({ width: 390, height: 800 });
  await seen(page, "backups-phone");
});

/** Saves the settings, with the password if the console asks for it. */
async function save(page: Page, stand: ConsoleStand): Promise<void> {
  const dialog = page.getByRole("dialog");
  const button = dialog.getByRole("button", { name: "Save" });
  const answered = page.waitForResponse((response) => response.url().endsWith("/api/v1/backup-plan"));
  await button.click();
  if ((await (await answered).json()).code !== "confirmation.needed") return;
  await dialog.getByLabel(/^Your password again/).fill(stand.console.password);
  const again = page.waitForResponse((response) => response.url().endsWith("/api/v1/backup-plan"));
  await button.click();
  await again;
}
