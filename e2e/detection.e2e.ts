import { openProperties } from "@/e2e/menus";
import { commit } from "@/e2e/operation-succeeds";
import { settled, webFailures } from "@/e2e/pacemaker";
import { seen } from "@/e2e/seen";
import { expect, goBack, locate, revisionOf, test, waitHealthy } from "@/e2e/stand";
import { endNginx, nginxRuns } from "@/lab/stand/nginx";
import { until } from "@/lab/stand/until";

/** The regular check is so rare that only the process watch can notice a failure within AT_ONCE_S. */
const CHECKED_EVERY_S = 120;
const AT_ONCE_S = 15;

test("a dead process is noticed at once, counted once, and what is watched only is left alone", async ({
  signedIn: page,
  stand,
  webCluster,
}) => {
  const alpha = stand.lab.host("alpha");
  const dialog = page.getByRole("dialog");
  const first = await revisionOf(stand, webCluster);
  const owner = async () => stand.lab.host((await locate(stand, "alpha", "Web-Server"))[0] ?? "");
  const failures = async () => webFailures(alpha, (await owner()).name);
  const pidOn = async (node: Awaited<ReturnType<typeof owner>>) =>
    (await node.run(["cat", "/run/nginx.pid"])).trim();
  const watchedPid = async () => {
    const { watches = [] } =
      (await stand.client.state()).clusters[webCluster.id]?.resources["Web-Server"] ?? {};
    return watches[0]?.pid ? String(watches[0].pid) : null;
  };
  const isWatched = async () => {
    const pid = await pidOn(await owner());
    await until(`process ${pid} is watched`, 20, async () => (await watchedPid()) === pid);
    return pid;
  };
  /** Seconds until another process serves, by the node itself. */
  const kill = async () => {
    const node = await owner();
    const before = await pidOn(node);
    const at = performance.now();
    await endNginx(node);
    await until("another process serves", AT_ONCE_S, async () => {
      const page = await node.exec(["curl", "-fsS", "-m", "1", `http://${webCluster.address}/`]);
      return page.code === 0 && (await pidOn(node)) !== before;
    });
    const seconds = (performance.now() - at) / 1000;
    await settled(alpha);
    return seconds;
  };
  const openAdvanced = () => openProperties(page, `${webCluster.url}/resources/Web-Server`, "Advanced");

  await test.step("fast is chosen in the properties; nothing restarts for it, and its process is watched", async () => {
    const node = await owner();
    const pid = await pidOn(node);
    await openAdvanced();
    await dialog.getByRole("radio", { name: /^Fast/ }).check();
    const file = dialog.getByLabel(/PID file/);
    await file.fill("run/nginx.pid");
    await expect(dialog.getByRole("alert")).toContainText("an absolute path");
    await expect(dialog.getByRole("button", { name: "Apply" })).toBeDisabled();
    await file.fill("");
    await dialog.getByLabel("Interval, seconds").first().fill(String(CHECKED_EVERY_S));
    await expect(dialog.getByRole("row").filter({ hasText: "Failure detection" })).toBeVisible();
    await seen(page, "detection-fast");
    await commit(dialog, "Apply");
    expect(await isWatched()).toBe(pid);
    await openAdvanced();
    await expect(dialog.getByText(`Monitoring process ${pid} on ${node.name}`)).toBeVisible();
    await seen(page, "detection-watched");
    await dialog.getByRole("button", { name: "Cancel" }).click();
  });

  await test.step("killed, it is started again at once, and Pacemaker counts one failure", async () => {
    const node = await owner();
    await alpha.run(["crm_resource", "--cleanup", "--resource", "Web-Server"]);
    await isWatched();
    const seconds = await kill();
    expect(seconds).toBeLessThan(AT_ONCE_S);
    expect(await failures()).toBe(1);
    expect((await owner()).name).toBe(node.name);
    const next = await isWatched();
    await page.goto(`${webCluster.url}/events`);
    const told = page
      .getByRole("row")
      .filter({ hasText: /Resource failed/ })
      .filter({ hasText: "process" });
    await expect(told.first()).toBeVisible({ timeout: 20_000 });
    await seen(page, "process-ended");
    expect(next).toMatch(/^\d+$/);
  });

  await test.step("what is stopped in order is no failure", async () => {
    const group = { clusterId: webCluster.id, group: "Web" };
    const other = (await owner()).name === "alpha" ? "bravo" : "alpha";
    await stand.client.operate({ type: "group.move", ...group, node: other });
    await isWatched();
    await stand.client.operate({ type: "group.move", ...group, node: other === "alpha" ? "bravo" : "alpha" });
    await isWatched();
    for (const name of ["alpha", "bravo"])
      expect(await webFailures(alpha, name), name).toBe(name === (await owner()).name ? 1 : 0);
  });

  await test.step("the console and its database are not needed for it", async () => {
    await stand.console.stop();
    try {
      await kill();
      expect(await failures()).toBe(2);
    } finally {
      await stand.console.start();
    }
    await waitHealthy(stand, webCluster);
  });

  await test.step("in maintenance no failure is reported", async () => {
    const maintenance = (on: boolean) =>
      stand.client.operate({
        type: "resource.maintenance",
        clusterId: webCluster.id,
        resource: "Web-Server",
        on,
      });
    await maintenance(true);
    await stand.client.waitForState("its process is not watched", 20, (state) =>
      Boolean(
        state.clusters[webCluster.id]?.resources["Web-Server"]?.watches.some(
          ({ reason }) => reason === "not-managed",
        ),
      ),
    );
    await maintenance(false);
    await settled(alpha);
    expect(await failures()).toBe(2);
    await isWatched();
  });

  await test.step("watched only: its failure is shown, counted, and nothing acts on it", async () => {
    await openAdvanced();
    await dialog.getByRole("radio", { name: /^Watched only/ }).check();
    await dialog.getByLabel("Interval, seconds").first().fill("2");
    await expect(dialog.getByLabel("Restarts before it moves")).toBeDisabled();
    await expect(dialog.getByRole("row").filter({ hasText: "Failure detection" })).toContainText(
      "watched only",
    );
    await dialog.getByText(/^Configuration elements/).click();
    await expect(dialog.getByText("on-fail").first()).toBeVisible();
    await commit(dialog, "Apply");
    await alpha.run(["crm_resource", "--cleanup", "--resource", "Web-Server"]);
    await settled(alpha);
    await until("no agent watches its process any more", 20, async () => (await watchedPid()) === null);
    const node = await owner();
    await endNginx(node);
    await page.goto(`${webCluster.url}/resources/Web-Server`);
    await expect(page.getByText(/does nothing, because this resource is only watched/).first()).toBeVisible({
      timeout: 20_000,
    });
    await expect(page.getByRole("row").filter({ hasText: "Web-Server" }).first()).toContainText("Failed");
    await seen(page, "watched-only-failed");
    await settled(alpha);
    expect(await failures()).toBeGreaterThan(0);
    expect((await owner()).name).toBe(node.name);
    expect(await nginxRuns(node)).toBe(false);
  });

  await test.step("back to what it was, the cluster acts on it", async () => {
    await goBack(stand, webCluster, first);
    await alpha.run(["crm_resource", "--cleanup", "--resource", "Web-Server"]);
    await waitHealthy(stand, webCluster);
    const node = await owner();
    await until("nginx serves again", 30, () => nginxRuns(node));
  });
});
