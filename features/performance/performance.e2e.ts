import { seen } from "@/e2e/seen";
import { expect, test } from "@/e2e/stand";
import { DISK_BYTES } from "@/lab/host-disk";
import { until } from "@/lab/stand/until";

const MIB = 1024 ** 2;

test("a nearly full disk warns, and leads to the node's load", async ({
  signedIn: page,
  stand,
  webCluster,
}) => {
  test.setTimeout(300_000);
  const bravo = stand.lab.host("bravo");
  const warning = page.locator('[data-attention="disk-filling:bravo"]');
  const sampleAfter = (instant: number) =>
    until("a new sample", 90, async () => {
      const { samples } = await stand.client.call("getNodePerformance", {
        params: { id: webCluster.id, name: "bravo" },
      });
      return samples.find(({ at }) => at > instant);
    });
  const received = async () =>
    Number(await bravo.run(["awk", "/eth/ { all += $2 } END { print all }", "/proc/net/dev"]));
  const first = await sampleAfter(Date.now());
  const before = await received();
  await stand.lab
    .host("alpha")
    .run(["ping", "-q", "-c", "200", "-i", "0.01", "-s", "60000", bravo.addresses.public]);
  const second = await sampleAfter(first.at);
  const rate = (((await received()) - before) * 1000) / (second.at - first.at);
  expect((second.received ?? 0) / rate).toBeCloseTo(1, 1);

  await bravo.resizeDisk(1024 * MIB);
  const [, free] = (await bravo.run(["df", "--output=avail", "-B1", "/"])).split("\n");
  await bravo.run(["fallocate", "--length", String(Number(free) - 90 * MIB), "/var/filler"]);
  try {
    await expect(warning).toContainText("on bravo is more than 90 % full", { timeout: 30_000 });
    await seen(page, "disk-filling");
    await warning.getByRole("button", { name: "Show Performance" }).click();
    await expect(page).toHaveURL(/performance\/bravo$/);
  } finally {
    await bravo.run(["rm", "/var/filler"]);
    await bravo.resizeDisk(DISK_BYTES);
  }
  await expect(page.getByRole("region", { name: "Processor" })).toContainText(/\d+ %/);
  await seen(page, "performance");
  await page.getByRole("button", { name: "Language: 中文" }).click();
  await page.getByRole("button", { name: "1 小时" }).click();
  await expect(page.getByRole("region", { name: "内存" })).toContainText("iB");
  await seen(page, "performance-zh");
  await stand.client.waitForState("the warning is gone", 30, ({ clusters }) =>
    clusters[webCluster.id]?.attention.every(({ kind }) => kind !== "disk-filling"),
  );
});
