import type { Locator } from "@playwright/test";
import type { DiskScene } from "@/e2e/disk-scene";
import { chooseCommand } from "@/e2e/menus";
import { type TemplateId, templateOf } from "@/features/application-templates/templates/all";
import { slow } from "@/features/application-templates/testing/application-scene";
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

/** Opens New Application and answers up to its page Settings. */
export async function fillWizard(
  { screen: { page, dialog } }: DiskScene,
  {
    template,
    name,
    addresses,
    settings,
  }: { template: TemplateId; name: string; addresses: Fields; settings: Fields },
): Promise<void> {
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

/** Debian starts services as it installs them. Runs the commands that the wizard names, and goes on to its review. */
export async function followAdvice({ stand, screen: { dialog } }: DiskScene): Promise<void> {
  const next = dialog.getByRole("button", { name: "Next" });
  const done = new Set<string>();
  await until("the nodes are ready", 300, async () => {
    if (await next.isEnabled()) return true;
    const text = (await dialog.allInnerTexts()).join("\n");
    for (const [line, node = "", command = ""] of text.matchAll(
      / on (alpha|bravo),.*Run there: (systemctl .*)/g,
    )) {
      if (!done.has(line)) await stand.lab.host(node).run(command.split(" "), slow);
      done.add(line);
    }
    throw new Error(text);
  });
  await next.click();
}
