import type { Locator } from "@playwright/test";
import { until } from "@/lab/stand/until";

/** Presses a wizard's button for a finding, and applies its preview. Returns the preview's text, or throws the refusal. */
export async function applyCure(button: Locator): Promise<string> {
  const page = button.page();
  const name = await button.getAttribute("data-cure");
  await button.click();
  const body = page.locator("[data-cure-dialog]");
  const apply = page
    .getByRole("dialog")
    .filter({ has: body })
    .getByRole("button", { name: "Apply", disabled: false });
  const alert = body.getByRole("alert");
  const requireNoAlert = async () => {
    if ((await alert.count()) === 0) return;
    const text = (await alert.allTextContents()).join("\n");
    await page.keyboard.press("Escape");
    throw new Error(text);
  };
  await apply.or(alert).first().waitFor();
  await page.screenshot({ path: `test-results/cure-${name}.png` });
  await requireNoAlert();
  const preview = (await body.allInnerTexts()).join();
  await apply.click();
  await until("the cure has ended", 240, async () => (await body.count()) === 0 || (await alert.count()) > 0);
  await requireNoAlert();
  return preview;
}
