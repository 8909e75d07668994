import type { Locator } from "@playwright/test";
import { expect } from "vitest";
import { applyCure } from "@/e2e/apply-cure";
import type { DiskScene } from "@/e2e/disk-scene";
import { chooseCommand } from "@/e2e/menus";
import { type TemplateId, templateOf } from "@/features/application-templates/templates/all";
import { until } from "@/lab/stand/until";

/** The beginning of a field's label → what is entered or chosen. */
export type Fields = Record<string, string>;

async function fill(dialog: Locator, fields: Fields): Promise<void> {
  for (const [label, value] of Object.entries(fields)) {
    const name = new RegExp(`^${label}`);
    const choice = dialog.getByRole("combobox", { name });
    const text = dialog.getByRole("textbox", { name });
    await choice.or(text).waitFor();
    await ((await choice.isVisible()) ? choice.selectOption(value) : text.fill(value));
  }
}

interface Answers {
  template: TemplateId;
  name: string;
  /** The only address, or several by their labels. */
  address: string | Fields;
  settings?: Fields;
}

/** Opens New Application and answers up to its page Settings. */
export async function fillWizard(
  { screen: { page, dialog } }: DiskScene,
  { template, name, address, settings = {} }: Answers,
): Promise<void> {
  const addresses = typeof address === "string" ? { Address: address } : address;
  await chooseCommand(page, "File", /New Application/);
  await dialog.getByRole("radio", { name: templateOf(template).about.en }).check();
  if (templateOf(template).data?.canReplicate)
    await dialog.getByRole("radio", { name: "Keep it on a cluster disk" }).check();
  for (const fields of [{ "Application name": name }, addresses]) {
    await fill(dialog, fields);
    await dialog.getByRole("button", { name: "Next" }).click();
  }
  await fill(dialog, settings);
  await dialog.getByText("The nodes are being checked").first().waitFor({ state: "hidden" });
  await page.screenshot({ path: `test-results/application-${template}.png` });
}

/** Debian starts services as it installs them. Presses the wizard's buttons for them, and goes on to its review. */
export async function followAdvice({ screen: { dialog } }: DiskScene): Promise<void> {
  const next = dialog.getByRole("button", { name: "Next" });
  const cure = dialog.locator("[data-cure=stop-unit], [data-cure=start-unit], [data-cure=listen-at]");
  const ofUnit = dialog.locator("[data-cure=stop-unit], [data-cure=start-unit]");
  await until("the nodes are ready", 300, async () => {
    if (await next.isEnabled()) return true;
    if (await cure.count()) await applyCure(((await ofUnit.count()) ? ofUnit : cure).first());
    throw new Error((await dialog.allInnerTexts()).join("\n"));
  });
  await next.click();
}

export async function finishWizard(scene: DiskScene): Promise<void> {
  await followAdvice(scene);
  await scene.screen.commit("Create");
}

/** The wizard shows this reason, and does not go on. Closes it. */
export async function expectRefusal(
  { screen }: DiskScene,
  reason: string,
  screenshot: string,
): Promise<void> {
  await screen.shows(reason, screenshot);
  expect(await screen.dialog.getByRole("button", { name: "Next" }).isEnabled()).toBe(false);
  await screen.page.reload();
}
