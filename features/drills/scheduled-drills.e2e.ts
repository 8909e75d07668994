import { seen } from "@/e2e/seen";
import { expect, locate, test, waitHealthy } from "@/e2e/stand";
import { verdictOf } from "@/features/drills/protocol";
import { queryDatabase } from "@/lab/stand/console-database";
import { until } from "@/lab/stand/until";

test("a drill that is scheduled runs by itself, and the console disconnects from the agents while the service keeps running", async ({
  signedIn: page,
  stand,
  webCluster,
}) => {
  const clusterId = webCluster.id;
  const plan = {
    failure: { kind: "console-off" as const, seconds: 5 },
    probes: [{ group: "Web", address: webCluster.address, port: 80 }],
    promisedMs: 500,
  };
  const dialog = page.getByRole("dialog");
  await page.goto(`${webCluster.url}/drills`);

  await test.step("it is scheduled on the screen, and removed", async () => {
    await page.getByRole("button", { name: "Schedule Drill…" }).click();
    await dialog.getByLabel("When").fill("2020-01-01T03:00");
    await expect(dialog.getByText("Choose a time in the future.")).toBeVisible();
    await expect(dialog.getByRole("button", { name: "Schedule Drill" })).toBeDisabled();
    await dialog.getByLabel("When").fill("2030-01-01T03:00");
    await dialog.getByLabel("How often").selectOption("month");
    await dialog.getByLabel("What fails").selectOption("console-off");
    await seen(page, "drill-schedule");
    await dialog.getByRole("button", { name: "Schedule Drill" }).click();
    const line = page.locator("[data-schedule]");
    await expect(line).toContainText("every month");
    await line.getByRole("button", { name: /^Remove/ }).click();
    await expect(line).toHaveCount(0);
  });

  await test.step("when it is due it runs; nothing is away", async () => {
    const before = await locate(stand, "alpha", "Web-Server");
    await stand.client.call("scheduleDrill", {
      params: { id: clusterId },
      body: { plan, at: Date.now() + 1000, every: "once" },
    });
    await stand.client.waitForState("the console hears no agent", 20, (state) =>
      Object.values(state.clusters[clusterId]?.nodes ?? {}).every(({ agent }) => agent === "silent"),
    );
    const drill = await until("the drill is over", 40, async () => {
      const [newest] = await stand.client.call("listDrills", { params: { id: clusterId } });
      return newest?.scheduled && newest.state !== "running" && newest;
    });
    expect(["passed", "untrusted"]).toContain(verdictOf(drill));
    expect(drill.measure?.probes[0]).toMatchObject({ outageMs: 0, back: true });
    expect(await stand.client.call("listDrillSchedules", { params: { id: clusterId } })).toEqual([]);
    expect(await locate(stand, "alpha", "Web-Server")).toEqual(before);
    await waitHealthy(stand, webCluster);
  });

  await test.step("one that is an hour late is skipped, and its report says why", async () => {
    await stand.client.call("scheduleDrill", {
      params: { id: clusterId },
      body: { plan, at: Date.now() + 3_600_000, every: "once" },
    });
    await queryDatabase(stand.console.dataDir, `update "DrillSchedule" set at = now() - interval '1 hour'`);
    const skipped = page.locator("[data-drill]", { has: page.locator("[data-verdict=refused]") });
    await expect(skipped).toBeVisible({ timeout: 60_000 });
    await seen(page, "drill-skipped");
    await skipped.getByRole("link").first().click();
    await expect(page.getByText("The drill did not start")).toBeVisible();
    await seen(page, "drill-skipped-report");
  });
});
