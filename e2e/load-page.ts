import type { Page, Request } from "@playwright/test";

const LOADS_AT_MOST = 5;

/**
 * The first load of a page. When another lab adds or removes an address of the machine, Chromium drops the connections that it
 * is just making, and the page lacks a script. Only then is it loaded again.
 */
export async function loadPage(page: Page, url: string): Promise<void> {
  for (let load = 0; load < LOADS_AT_MOST; load++) {
    let wasDropped = false;
    const noteError = (error: unknown) => {
      wasDropped ||= String(error).includes("net::ERR_NETWORK_CHANGED");
    };
    const noteRequest = (request: Request) => noteError(request.failure()?.errorText);
    page.on("requestfailed", noteRequest);
    try {
      await page.goto(url);
    } catch (thrown) {
      noteError(thrown);
      if (!wasDropped) throw thrown;
    } finally {
      page.off("requestfailed", noteRequest);
    }
    if (!wasDropped) return;
  }
  throw new Error(`The machine's addresses changed during each of ${LOADS_AT_MOST} loads of ${url}.`);
}
