import { expect, type Page } from "@playwright/test";
import type { Stand } from "@/lab/stand/stand";

/** Runs `look` once the page has noticed the silence. Unlike with a stopped console, its requests do not fail. */
export async function whileConsoleHangs(page: Page, stand: Stand, look: () => Promise<void>): Promise<void> {
  stand.console.pause(true);
  try {
    await expect(page.getByText(/The console has been silent/)).toBeVisible();
    await look();
  } finally {
    stand.console.pause(false);
  }
}
