import { expect, test } from "@/e2e/console-alone";
import { seen } from "@/e2e/seen";

test("an owner sees what a limit deletes before saving it", async ({ signedIn: page, stand }) => {
  await page.goto(`${stand.console.url}/retention`);
  await expect(page.locator("[data-retention=events]")).toContainText("730 days");
  await seen(page, "retention");

  await page.getByRole("button", { name: "Change Limits…" }).click();
  const dialog = page.getByRole("dialog");
  const days = dialog.getByRole("group", { name: "Events" }).getByLabel("Days to keep");
  const review = dialog.getByRole("button", { name: "Review" });
  await days.fill("5");
  await expect(review).toBeDisabled();
  await days.fill("300");
  await review.click();
  await expect(dialog.getByText("These limits delete nothing now.")).toBeVisible();
  await days.fill("400");
  await review.click();
  const save = dialog.getByRole("button", { name: "Save" });
  await expect(save).toBeEnabled();
  await seen(page, "retention-limits");

  const answered = page.waitForResponse((response) => response.request().method() === "PUT");
  await save.click();
  if ((await (await answered).json()).code === "confirmation.needed") {
    await dialog.getByLabel(/^Your password again/).fill(stand.console.password);
    await save.click();
  }
  await expect(page.locator("[data-retention=events]")).toContainText("400 days");
});
