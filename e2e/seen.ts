import { expect, type Page, test } from "@playwright/test";
import { accessibilityViolations } from "@/e2e/accessibility";

/** Checks that a screen is accessible and no wider than the window, and keeps a screenshot in the test's results. */
export async function seen(page: Page, name: string): Promise<void> {
  const info = test.info();
  const path = info.outputPath(`${name}.png`);
  await page.screenshot({ path, animations: "disabled" });
  await info.attach(name, { path });
  expect(await accessibilityViolations(page)).toEqual([]);
  const overflow = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
  expect(overflow).toBeLessThanOrEqual(0);
}
