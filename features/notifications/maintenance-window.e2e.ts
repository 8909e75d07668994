import { chooseCommand } from "@/e2e/menus";
import { seen } from "@/e2e/seen";
import { expect, locate, test, waitHealthy } from "@/e2e/stand";
import { webhookChannel } from "@/features/notifications/testing/webhook-channel";
import { HttpReceiver } from "@/lab/stand/http-receiver";

// A node that other tests crashed in the last ten minutes counts as flapping, and its next crash is not reported.
test.use({ standName: "window" });

let receiver: HttpReceiver;
test.beforeAll(async () => {
  receiver = await HttpReceiver.start();
});
test.afterAll(() => receiver.close());

test("a maintenance window silences a failover, and ends by itself", async ({
  signedIn: page,
  stand,
  webCluster,
}) => {
  test.setTimeout(480_000);
  const dialog = page.getByRole("dialog");
  const notice = page.locator('[data-attention^="maintenance-window"]');
  const { id } = await stand.client.call("createNotificationChannel", {
    body: webhookChannel(receiver.url, { kinds: ["service-down", "failover"] }),
  });
  const failOver = async () => {
    const [lost = ""] = await locate(stand, "alpha", "Web-Server");
    await stand.lab.host(lost).crash();
    await stand.client.waitForState(
      "Web has moved",
      60,
      ({ clusters }) => (clusters[webCluster.id]?.groups.Web?.owner ?? lost) !== lost,
    );
    await waitHealthy(stand, webCluster);
  };

  await test.step("a node crashes in a window", async () => {
    await page.goto(webCluster.url);
    await chooseCommand(page, "Action", "Maintenance Windows…");
    await dialog.getByLabel("Reason").fill("new <b>power</b> supply");
    await dialog.getByRole("button", { name: "Start Window" }).click();
    await expect(notice).toContainText("new <b>power</b> supply");
    await failOver();
    await dialog.getByRole("button", { name: "End Now" }).click();
    await expect(notice).toHaveCount(0);
  });

  await test.step("a window ends Pacemaker's maintenance, also after a restart of the console", async () => {
    const mode = async () =>
      (
        await stand.lab.host("alpha").run(["crm_attribute", "-Gq", "-n", "maintenance-mode", "-d", "false"])
      ).trim();
    await dialog.getByLabel("Duration in minutes").fill("1");
    await dialog.getByLabel("Also put the cluster in maintenance").check();
    await dialog.getByRole("button", { name: "Start Window" }).click();
    await expect.poll(mode).toBe("true");
    await seen(page, "maintenance-windows");
    await page.keyboard.press("Escape");
    await page.getByRole("button", { name: "Language: 中文" }).click();
    await notice.getByRole("button", { name: "维护窗口…" }).click();
    await dialog.getByLabel("立即开始").uncheck();
    await seen(page, "maintenance-windows-zh");
    await stand.console.stop();
    await stand.console.start();
    await expect.poll(mode, { timeout: 90_000 }).toBe("false");
    await expect(notice).toHaveCount(0);
    await waitHealthy(stand, webCluster);
  });

  await test.step("nothing was sent, but the next crash is", async () => {
    expect(receiver.received).toEqual([]);
    await failOver();
    await expect.poll(() => receiver.received.length).toBeGreaterThan(0);
  });
  await stand.client.call("removeNotificationChannel", { params: { id } });
});
