import { expect as check, type Locator, type Page } from "@playwright/test";
import { accessibilityViolations } from "@/e2e/accessibility";

export const see: typeof check = check.configure({ timeout: 120_000 });

/** A user's steps in the browser. */
export class CloudScreen {
  readonly dialog: Locator;

  constructor(
    readonly page: Page,
    private readonly url: string,
  ) {
    page.setDefaultTimeout(120_000);
    this.dialog = page.getByRole("dialog");
  }

  async open(path: string, language = "en"): Promise<void> {
    await this.page.context().addCookies([{ name: "understudy-language", value: language, url: this.url }]);
    await this.page.goto(this.url + path);
  }

  newCluster(name = /New Cluster/): Promise<void> {
    return this.page.getByRole("button", { name }).first().click();
  }

  async press(name: string, times = 1): Promise<void> {
    for (let done = 0; done < times; done++)
      await this.dialog.getByRole("button", { name, exact: true }).last().click();
  }

  /** Waits for a text, and takes a screenshot. */
  async shows(text: string | RegExp, name: string): Promise<void> {
    await this.page
      .getByText(text)
      .filter({ visible: true })
      .first()
      .evaluate((found) => found.scrollIntoView({ block: "nearest" }));
    await this.page.screenshot({ path: `test-results/cloud-${name}.png` });
  }

  async expectAccessible(): Promise<void> {
    see(await accessibilityViolations(this.page)).toEqual([]);
  }

  /** The wizard's test names the cause, and the wizard does not go on. */
  async refuses(cause: RegExp, name: string): Promise<void> {
    await this.press("Test");
    await see(this.dialog.locator("[data-operation=failed]")).toContainText(cause);
    await this.shows(cause, name);
    await see(this.dialog.getByRole("button", { name: "Next" })).toBeDisabled();
  }
}
