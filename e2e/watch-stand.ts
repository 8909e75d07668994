import { type Browser, expect, type Page, type TestInfo } from "@playwright/test";
import { browserTroubles } from "@/e2e/browser-troubles";
import { SecretsOfStand } from "@/e2e/secrets-of-stand";
import { LabIdentityProvider } from "@/lab/stand/identity-provider";
import type { ConsoleStand } from "@/lab/stand/stand";

export interface Watched<S extends ConsoleStand> {
  stand: S;
  secrets: SecretsOfStand;
}

/** Secrets in API objects (Rancher CVE-2021-36782): after all that the tests did, none is anywhere in clear. */
export async function watchStand<S extends ConsoleStand>(
  browser: Browser,
  open: (provider: LabIdentityProvider) => Promise<S>,
  use: (watched: Watched<S>) => Promise<void>,
): Promise<void> {
  const provider = await LabIdentityProvider.start();
  const stand = await open(provider);
  const secrets = new SecretsOfStand(stand, provider, browser);
  await use({ stand, secrets });
  const unforeseen = await secrets.gather();
  await stand.console.stop();
  const { leaks, looked } = await secrets.leaks();
  console.log(looked);
  await stand.close();
  await provider.close();
  expect(leaks).toEqual([]);
  if (unforeseen) throw unforeseen;
}

/** Returns whether the test passed. If not, it attaches the browser's errors and what the page showed in the end. */
export async function watchPage(
  page: Page,
  { secrets }: Watched<ConsoleStand>,
  use: (page: Page) => Promise<void>,
  testInfo: TestInfo,
): Promise<boolean> {
  const troubles = browserTroubles(page);
  await use(page);
  await secrets.settled();
  if (testInfo.status === testInfo.expectedStatus) {
    expect(troubles.filter((each) => each.includes("Content Security Policy"))).toEqual([]);
    return true;
  }
  const shown = await page.locator("body").ariaSnapshot({ timeout: 2_000 }).catch(String);
  const body = [page.url(), ...troubles, shown.slice(0, 3_000)].join("\n");
  await testInfo.attach("browser", { body, contentType: "text/plain" });
  return false;
}
