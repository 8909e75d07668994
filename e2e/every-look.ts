import type { Page } from "@playwright/test";
import { seen } from "@/e2e/seen";
import { untilLoaded } from "@/e2e/until-loaded";

/** Every pair of language, theme and width occurs. The last one is the default. */
const looks = [
  { language: "zh", colorScheme: "dark", width: 1440 },
  { language: "zh", colorScheme: "light", width: 390 },
  { language: "en", colorScheme: "dark", width: 390 },
  { language: "en", colorScheme: "light", width: 1440 },
] as const;

/** Checks and keeps each page, named by its key, in both languages, themes and widths. It ends on the last page. */
export async function seenInEveryLook(page: Page, urls: Record<string, string>): Promise<void> {
  for (const { language, colorScheme, width } of looks) {
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize({ width, height: width > 400 ? 900 : 1400 });
    for (const [name, url] of Object.entries(urls)) {
      await page
        .context()
        .addCookies([{ name: "understudy-language", value: language, url: new URL(url).origin }]);
      await untilLoaded(page, async () => {
        await page.goto(url);
        await page.locator("main h1").first().waitFor();
      });
      await seen(page, `${name}-${language}-${colorScheme}-${width}`);
    }
  }
}
