import { expect, test } from "@/e2e/console-alone";
import { seen } from "@/e2e/seen";
import { HttpReceiver } from "@/lab/stand/http-receiver";

let service: HttpReceiver;
test.beforeAll(async () => {
  service = await HttpReceiver.start();
});
test.afterAll(() => service.close());

test("an empty page leads to a channel, whose test message comes; it fits a phone", async ({
  signedIn: page,
  stand,
}) => {
  await expect(page.locator("[data-live=live]")).toBeVisible();
  await page.keyboard.press("Control+K");
  await page.getByRole("combobox", { name: "Search" }).fill("Notifications");
  await page.keyboard.press("Enter");
  await expect(page).toHaveURL(/\/notifications$/);
  await expect(page.getByText("Nobody is notified when something breaks")).toBeVisible();
  await seen(page, "notifications-empty");
  const dialog = page.getByRole("dialog");
  await page.getByRole("button", { name: /^DingTalk/ }).click();
  await expect(dialog.getByText("Every message contains the word Understudy.")).toBeVisible();
  await seen(page, "notifications-keyword");
  await dialog.getByRole("button", { name: "Cancel" }).click();
  await page.getByRole("button", { name: /^Webhook/ }).click();
  await dialog.getByLabel(/^Webhook address/).fill("service.example");
  await dialog.getByLabel(/^Signing secret/).fill("a secret of the receiver");
  await dialog.getByRole("button", { name: "Save" }).click();
  await expect(
    dialog.getByText("must be an address that starts with https:// or http://").first(),
  ).toBeVisible();
  await dialog.getByLabel(/^Webhook address/).fill(`${service.url}/pager`);
  await expect(dialog.locator("[aria-invalid=true]")).toHaveCount(0);
  await seen(page, "notifications-channel");
  await dialog.getByRole("button", { name: "Save" }).click();
  await page.getByRole("button", { name: "Send Test" }).click();
  await expect(page.getByText("The test message was sent. Answer: HTTP 200")).toBeVisible();
  expect(service.received.map(({ path }) => path)).toEqual(["/pager"]);

  await page.setViewportSize({ width: 390, height: 800 });
  const tooWide = () => page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
  await expect.poll(tooWide).toBeLessThanOrEqual(0);
  await seen(page, "notifications-phone");
  const [made] = await stand.client.call("listNotificationChannels");
  await stand.client.call("removeNotificationChannel", { params: { id: made?.id ?? "" } });
});
