import { commit } from "@/e2e/operation-succeeds";
import { seen } from "@/e2e/seen";
import { expect, locate, test, waitHealthy } from "@/e2e/stand";
import { until } from "@/lab/stand/until";

test("changes made with other tools appear field by field, are kept by emergency commands, and are reverted or taken over", async ({
  signedIn: page,
  stand,
  webCluster,
}) => {
  const alpha = stand.lab.host("alpha");
  const cluster = webCluster.url;
  const dialog = page.getByRole("dialog");
  const notice = page.locator("[data-drift]");
  const ofWebServer = ["crm_resource", "--resource", "Web-Server"];
  const setParameter = (value: string) =>
    alpha.run([...ofWebServer, "--set-parameter", "status10url", "--parameter-value", value]);
  const parameter = async () =>
    (await alpha.exec([...ofWebServer, "--get-parameter", "status10url"])).stdout.trim();
  const settle = async (button: string, action: string, preview?: string) => {
    await notice.getByRole("button", { name: button }).click();
    if (preview) await expect(dialog.getByRole("row").filter({ hasText: preview })).toBeVisible();
    await commit(dialog, action);
    await expect(notice).toHaveCount(0, { timeout: 10_000 });
  };
  await page.goto(cluster);
  await expect(page.locator("[data-group=Web]").first()).toBeVisible();
  await expect(notice).toHaveCount(0);

  await test.step("a parameter set on a node is seen as a drift, within a second or two", async () => {
    await setParameter("http://127.0.0.1/one");
    await expect(notice).toHaveAttribute("data-drift", "1", { timeout: 5000 });
    const row = notice.getByRole("row").filter({ hasText: "Web-Server" });
    await expect(row).toContainText("status10url");
    await expect(row).toContainText("http://127.0.0.1/one");
    await seen(page, "drift");
  });

  await test.step("while it is open the configuration is not changed, but the group can be taken offline", async () => {
    const group = { name: "Later", description: "", online: true, preferredOwners: [], resources: [] };
    const created = stand.client.operate({ type: "group.create", clusterId: webCluster.id, group });
    await expect(created).rejects.toMatchObject({ problem: { code: "cluster.drifted" } });
    await page.goto(`${cluster}/groups/Web`);
    await page.getByRole("toolbar").getByRole("button", { name: "Take Offline" }).click();
    await commit(dialog, "Take group offline");
    expect(await locate(stand, "alpha", "Web-Server")).toEqual([]);
    expect(await parameter()).toBe("http://127.0.0.1/one");
    await page.getByRole("toolbar").getByRole("button", { name: "Bring Online" }).click();
    await until(
      "Web-Server runs again",
      60,
      async () => (await locate(stand, "alpha", "Web-Server")).length === 1,
    );
    await waitHealthy(stand, webCluster);
    expect(await parameter()).toBe("http://127.0.0.1/one");
  });

  await test.step("reverted, the cluster has the saved configuration again", async () => {
    await page.goto(cluster);
    await settle("Restore Configuration…", "Restore configuration", "http://127.0.0.1/one");
    expect(await parameter()).not.toContain("127.0.0.1/one");
  });

  await test.step("taken over, it is what was decided, and nothing on the nodes changes", async () => {
    await setParameter("http://127.0.0.1/two");
    await expect(notice).toHaveAttribute("data-drift", "1", { timeout: 5000 });
    const before = await alpha.run(["cibadmin", "--query", "--scope", "resources"]);
    await settle("Take Over…", "Take over changes");
    expect(await alpha.run(["cibadmin", "--query", "--scope", "resources"])).toBe(before);
    expect(await parameter()).toBe("http://127.0.0.1/two");
  });

  await alpha.run([...ofWebServer, "--delete-parameter", "status10url"]);
  await expect(notice).toHaveAttribute("data-drift", "1", { timeout: 5000 });
  await settle("Take Over…", "Take over changes");
});
