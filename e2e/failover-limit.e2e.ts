import { openProperties } from "@/e2e/menus";
import { commit, operationSucceeds } from "@/e2e/operation-succeeds";
import { seen } from "@/e2e/seen";
import { expect, goBack, locate, revisionOf, test, waitHealthy } from "@/e2e/stand";
import { changeDefinition } from "@/lab/stand/cluster-commands";
import { endNginx } from "@/lab/stand/nginx";
import { until } from "@/lab/stand/until";

test("a group that fails over too often is left stopped by the nodes themselves, with the console off", async ({
  signedIn: page,
  stand,
  webCluster,
}) => {
  const dialog = page.getByRole("dialog");
  const first = await revisionOf(stand, webCluster);
  /** A node that is up, on which Pacemaker's tools run. */
  let asked = stand.lab.host("alpha");
  const owner = async () => (await locate(stand, asked.name, "Web-Server"))[0];
  const attribute = async (name: string) => {
    const argv = ["crm_attribute", "--node", asked.name, "--name", name, "--query", "--quiet"];
    return (await asked.exec(argv)).stdout.trim();
  };
  const book = () => attribute("understudy-failovers-Web");

  await test.step("the limit is set in the properties", async () => {
    await openProperties(page, `${webCluster.url}/groups/Web`, "Failover");
    await dialog.getByRole("radio", { name: /stays failed/ }).check();
    await expect(dialog.getByLabel("Maximum failovers")).toHaveValue("10");
    await expect(dialog.getByLabel("Period, hours")).toHaveValue("6");
    await dialog.getByLabel("Maximum failovers").fill("1");
    await expect(dialog.getByRole("row").filter({ hasText: "Maximum failovers" })).toBeVisible();
    await seen(page, "failover-limit");
    await commit(dialog, "Apply");
    await changeDefinition(stand.client, webCluster.id, [
      {
        type: "set-restarts",
        resource: "Web-Server",
        restarts: { on: "same-node-first", threshold: 0, periodSeconds: 900 },
      },
      {
        type: "set-health-checks",
        resource: "Web-Server",
        looksAlive: { seconds: 2, timeoutSeconds: 20 },
        isAlive: null,
      },
    ]);
  });

  await test.step("a move by hand is no failover", async () => {
    const from = (await owner()) ?? "";
    await until("the nodes keep a book of Web", 15, async () => (await book()).startsWith(`${from} `));
    const node = from === "alpha" ? "bravo" : "alpha";
    await stand.client.operate({ type: "group.move", clusterId: webCluster.id, group: "Web", node });
    await until("the book follows", 15, async () => (await book()).startsWith(`${node} `));
    expect(await book()).toMatch(/^\w+ [^ ]+$/);
  });

  const lost = (await owner()) ?? "";
  const [newest] = await stand.client.call("listEvents", { query: { limit: "1" } });
  await stand.console.stop(); // takes its Postgres with it
  try {
    await test.step("a first failover, of a crash, is within the limit", async () => {
      asked = stand.lab.host(lost === "alpha" ? "bravo" : "alpha");
      await stand.lab.host(lost).crash();
      await until(`Web is on ${asked.name}`, 45, async () => (await owner()) === asked.name);
      await until("it is counted", 15, async () =>
        new RegExp(`^${asked.name} \\S+ \\d+$`).test(await book()),
      );
      await until(`${lost} is back`, 60, async () => {
        return (await asked.run(["crm_mon", "-1"])).includes("Online: [ alpha bravo ]");
      });
      await asked.run(["crm_resource", "--wait"], { timeoutMs: 30_000 });
      await until("its numbers are known", 15, async () => /Web-Server:\d+/.test(await book()));
      expect(await owner()).toBe(asked.name);
    });

    await test.step("the next, of a resource, is one too many: it is stopped, and stays so", async () => {
      await endNginx(asked, "TERM");
      await until("it is stopped", 30, async () => {
        return (await attribute("understudy-failed-Web")) === "true" && (await owner()) === undefined;
      });
      await asked.run(["crm_resource", "--cleanup", "--resource", "Web"]);
      await asked.run(["crm_resource", "--wait"], { timeoutMs: 30_000 });
      expect(await asked.run(["crm_mon", "-1", "--inactive"])).toMatch(/Web-Server\s.*Stopped/);
      expect(await asked.run(["crm_simulate", "--live-check", "--simulate"])).not.toMatch(/Start\s+Web-/);
    });
  } finally {
    await stand.console.start();
  }

  await test.step("the history has what happened while console and Postgres were off", async () => {
    const wanted = [`node-lost ${lost}`, `fenced ${lost}`, `resource-started Web-Server ${asked.name}`];
    const told = async () =>
      (await stand.client.call("listEvents", { query: { limit: "200" } }))
        .filter(({ id }) => id > (newest?.id ?? 0))
        .map(({ kind, resource, node }) => [kind, resource, node].filter(Boolean).join(" "));
    await expect.poll(told, { timeout: 30_000 }).toEqual(expect.arrayContaining(wanted));
  });

  await test.step("the console says so, and which verb releases it", async () => {
    await page.goto(`${webCluster.url}/groups/Web`);
    await expect(page.getByText(/failed over too often: more than 1 times within 6 h/).first()).toBeVisible({
      timeout: 30_000,
    });
    await expect(page.locator("[data-details=Web]")).toContainText("Failed");
    await seen(page, "failed-over-too-often");
    await page.getByRole("toolbar").getByRole("button", { name: "Properties" }).click();
    await dialog.getByRole("tab", { name: "Failover" }).click();
    await expect(dialog.getByText("Failovers in the current period: 2")).toBeVisible();
    await dialog.getByRole("button", { name: "Cancel" }).click();
    await page.goto(`${webCluster.url}/events`);
    await expect(
      page
        .getByRole("row")
        .filter({ hasText: /Failed over too often/ })
        .first(),
    ).toBeVisible({ timeout: 20_000 });
  });

  await test.step("Bring Online starts it and resets the count", async () => {
    await page.goto(`${webCluster.url}/groups/Web`);
    await page.getByRole("toolbar").getByRole("button", { name: "Bring Online" }).click();
    await operationSucceeds(dialog);
    expect(await owner()).toBeDefined();
    expect(await attribute("understudy-failed-Web")).toBe("false");
    expect(await book()).toMatch(/^\w+ [^ ]+$/);
  });

  await goBack(stand, webCluster, first);
  await until("nothing of it is left in the CIB", 15, async () => {
    return !(await asked.run(["cibadmin", "--query", "--scope", "configuration"])).includes(
      "understudy-fail",
    );
  });
  await waitHealthy(stand, webCluster);
});
