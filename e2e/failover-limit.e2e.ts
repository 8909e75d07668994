import { changeDefinition } from "@/e2e/change-definition";
import { operationSucceeds } from "@/e2e/operation-succeeds";
import { seen } from "@/e2e/seen";
import { expect, goBack, locate, revisionOf, test, waitHealthy } from "@/e2e/stand";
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

  await test.step("the limit is set in the properties; an invalid number is refused at its field", async () => {
    await page.goto(`${stand.console.url}/clusters/${webCluster.id}/groups/Web`);
    await page.getByRole("toolbar").getByRole("button", { name: "Properties" }).click();
    await dialog.getByRole("tab", { name: "Failover" }).click();
    await dialog.getByRole("radio", { name: /stays failed/ }).check();
    await expect(dialog.getByLabel("Maximum failovers")).toHaveValue("10");
    await expect(dialog.getByLabel("Period, hours")).toHaveValue("6");
    for (const [label, wrong] of [
      ["Maximum failovers", "-1"],
      ["Maximum failovers", "many"],
      ["Period, hours", "1194"],
      ["Period, hours", ""],
    ] as const) {
      const field = dialog.getByLabel(label);
      const right = await field.inputValue();
      await field.fill(wrong);
      await expect(dialog.getByRole("alert")).toContainText("a whole number from 0 to");
      await expect(field).toHaveAttribute("aria-invalid", "true");
      await expect(dialog.getByRole("button", { name: "Apply" })).toBeDisabled();
      await field.fill(right);
    }
    for (const [label, effect] of [
      ["Maximum failovers", "the group never fails over"],
      ["Period, hours", "this limit has no effect"],
    ] as const) {
      const field = dialog.getByLabel(label);
      const right = await field.inputValue();
      await field.fill("0");
      await expect(dialog.getByRole("status").filter({ hasText: effect })).toBeVisible();
      await field.fill(right);
    }
    await dialog.getByLabel("Maximum failovers").fill("1");
    await expect(dialog.getByRole("row").filter({ hasText: "Maximum failovers" })).toBeVisible({
      timeout: 15_000,
    });
    await seen(page, "failover-limit");
    await dialog.getByRole("button", { name: "Apply" }).click();
    await operationSucceeds(dialog);
    await dialog.getByRole("button", { name: "Close" }).last().click();
    await changeDefinition(stand, webCluster, [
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

  await stand.console.stop(); // takes its Postgres with it
  try {
    await test.step("a first failover, of a crash, is within the limit", async () => {
      const lost = (await owner()) ?? "";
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

  await test.step("the console says so, and which verb releases it", async () => {
    await page.goto(`${stand.console.url}/clusters/${webCluster.id}/groups/Web`);
    await expect(page.getByText(/failed over too often: more than 1 times within 6 h/).first()).toBeVisible({
      timeout: 30_000,
    });
    await expect(page.locator("[data-details=Web]")).toContainText("Failed");
    await seen(page, "failed-over-too-often");
    await page.getByRole("toolbar").getByRole("button", { name: "Properties" }).click();
    await dialog.getByRole("tab", { name: "Failover" }).click();
    await expect(dialog.getByText("Failovers in the current period: 2")).toBeVisible();
    await dialog.getByRole("button", { name: "Cancel" }).click();
    await page.goto(`${stand.console.url}/clusters/${webCluster.id}/events`);
    await expect(
      page
        .getByRole("row")
        .filter({ hasText: /Failed over too often/ })
        .first(),
    ).toBeVisible({ timeout: 20_000 });
  });

  await test.step("Bring Online starts it and resets the count", async () => {
    await page.goto(`${stand.console.url}/clusters/${webCluster.id}/groups/Web`);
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
