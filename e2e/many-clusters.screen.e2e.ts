import { expect, test } from "@playwright/test";
import { openFleet } from "@/bench/scale/fleet";
import { readRecording } from "@/bench/scale/recording";
import type { SimulatedCluster } from "@/bench/scale/simulated-cluster";
import { seen } from "@/e2e/seen";
import { changeDefinition } from "@/lab/stand/cluster-commands";
import { openConsole } from "@/lab/stand/stand";

/** Enough servers for packed messages. The lab cannot run so many hosts, so agents replay a real cluster's reports. */
const CLUSTERS = 26;

test("among many clusters the broken one is first, and search and labels find the others", async ({
  page,
}) => {
  test.setTimeout(600_000);
  const { console: server, client, close } = await openConsole("127.0.0.1");
  let fleet: SimulatedCluster[] = [];
  try {
    fleet = await openFleet(server, client, await readRecording(), CLUSTERS);
    const { id } = await client.waitForState("site3 is up", 60, ({ clusters }) =>
      Object.values(clusters).find(({ name, state }) => name === "site3" && state === "up"),
    );
    await changeDefinition(client, id, [{ type: "describe-cluster", description: "Web shop #production" }]);
    await page.request.post(`${server.url}/api/auth/sign-in/username`, {
      headers: { origin: server.url },
      data: { username: "admin", password: server.password },
    });
    await page.goto(server.url);
    const lines = page.locator("li[data-cluster]");
    await expect(lines.locator("[data-state=up]")).toHaveCount(CLUSTERS, { timeout: 60_000 });

    fleet[19]?.close();
    await expect(lines.first()).toContainText(/site20\s*Unknown/);
    await seen(page, "many-clusters");

    const label = page.getByRole("button", { name: "#production (1)" });
    await label.click();
    await expect(lines).toHaveText([/site3/]);
    await expect(page.getByText("The filter hides 1 cluster that is not up.")).toBeVisible();
    await label.click();

    const tree = page.getByRole("tree");
    await expect(tree.getByRole("treeitem", { expanded: true })).toHaveCount(0);
    await page.getByLabel("Search clusters").fill("SITE26-delta");
    await expect(lines).toHaveText([/site26/]);
    await page.keyboard.press("Enter");
    await page.keyboard.press("Enter");
    await expect(tree.locator("[aria-current=page]")).toContainText("site26");
    await expect(tree.locator("[aria-current=page]")).toBeInViewport();
    await page.locator("nav [data-filter]").fill("#production");
    await expect(tree.getByRole("treeitem")).toHaveText([/site3/]);

    await page.context().addCookies([{ name: "understudy-language", value: "zh", url: server.url }]);
    await page.goto(server.url);
    await expect(page.getByLabel("搜索群集")).toBeVisible({ timeout: 60_000 });
    await seen(page, "many-clusters-zh");
  } finally {
    for (const cluster of fleet) cluster.close();
    await close();
  }
});
