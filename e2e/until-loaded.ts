import type { Page, Request } from "@playwright/test";
import { until } from "@/lab/stand/until";

const QUIET_MS = 500;

/**
 * Runs `open`, then waits for the scripts and answers that the page fetches. Playwright's "networkidle" does not: it happens
 * once per page, often before the page has asked for its parts.
 */
export async function untilLoaded(page: Page, open: () => Promise<unknown>): Promise<void> {
  const pending = new Set<Request>();
  let changedAt = 0;
  const begin = (request: Request) => pending.add(request);
  const end = (request: Request) => {
    if (pending.delete(request)) changedAt = performance.now();
  };
  // The requests of the previous page may never report their end.
  const forget = () => pending.clear();
  page
    .on("request", begin)
    .on("requestfinished", end)
    .on("requestfailed", end)
    .on("domcontentloaded", forget);
  try {
    await open();
    changedAt = performance.now();
    await until(
      () => `the page has loaded, but waits for ${[...pending].map((each) => each.url()).join(", ")}`,
      60,
      async () => {
        // A busy page has not asked for its next part yet.
        await page.evaluate(() => new Promise((resolve) => requestIdleCallback(resolve)));
        return pending.size === 0 && performance.now() - changedAt > QUIET_MS;
      },
    );
  } finally {
    page.off("request", begin).off("requestfinished", end).off("requestfailed", end);
    page.off("domcontentloaded", forget);
  }
}
