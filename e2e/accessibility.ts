import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import type { Page } from "@playwright/test";
import type * as Axe from "axe-core";

declare const axe: typeof Axe;

const source = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");
const DIALOG = "[role=dialog], [role=alertdialog]";

/** Violations of WCAG 2.1 AA that axe finds. While a dialog is open only that is checked, because the rest cannot be reached. */
export async function accessibilityViolations(page: Page): Promise<string[]> {
  // Once per document: loading axe costs more than most checks.
  if (await page.evaluate("typeof axe === 'undefined'")) await page.evaluate(`${source};undefined`);
  return page.evaluate(async (dialog) => {
    const { violations } = await axe.run(document.querySelector(dialog) ? dialog : "html", {
      resultTypes: ["violations"],
      runOnly: ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa"],
    });
    return violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html.slice(0, 160))}`);
  }, DIALOG);
}
