import { chooseCommand } from "@/e2e/menus";
import { closeWhenDone, commit } from "@/e2e/operation-succeeds";
import { expect, locate, test, webNodes } from "@/e2e/stand";
import { nginxPid } from "@/lab/stand/nginx";

test("a paused node keeps what it runs and takes nothing in, until it is resumed", async ({
  signedIn: page,
  stand,
  webCluster,
}) => {
  const [owner, other] = await webNodes(stand);
  const dialog = page.getByRole("dialog");
  const toolbar = page.getByRole("toolbar");

  const process = () => nginxPid(stand.lab.host(owner));
  const before = await process();

  await page.goto(`${webCluster.url}/nodes/${other}`);
  await toolbar.getByRole("button", { name: "Pause" }).click();
  await closeWhenDone(dialog);
  await expect(page.getByRole("row").filter({ hasText: other }).first()).toContainText("Paused");
  expect(await process(), `${owner} runs the same web server as before`).toBe(before);
  expect(await locate(stand, "alpha", "Web-Server")).toEqual([owner]);

  await test.step("Move Group does not offer it, and Pacemaker would not use it", async () => {
    await page.goto(`${webCluster.url}/groups/Web`);
    await expect(toolbar.getByRole("button", { name: "Move Group" })).toBeDisabled();
    await expect(page.locator("[data-readiness=no]")).toContainText(`${other} is paused`);
    const scores = await stand.lab.host("alpha").run(["crm_simulate", "--live-check", "--show-scores"]);
    expect(scores).toMatch(new RegExp(`Web-Address allocation score on ${other}: -INFINITY`));
  });

  await page.goto(`${webCluster.url}/nodes/${other}`);
  await toolbar.getByRole("button", { name: "Resume" }).click();
  await closeWhenDone(dialog);
  await expect(page.getByRole("row").filter({ hasText: other }).first()).toContainText("Up");
  const constraints = await stand.lab.host("alpha").run(["cibadmin", "--query", "--scope", "constraints"]);
  expect(constraints).not.toContain("paused.");
});

test("a group that leaves a paused node does not return to it", async ({ stand, webCluster }) => {
  const clusterId = webCluster.id;
  const mayRunOn = async (node: string) =>
    !(await stand.lab.host("alpha").run(["crm_simulate", "--live-check", "--show-scores"])).includes(
      `Web-Address allocation score on ${node}: -INFINITY`,
    );
  const [owner, other] = await webNodes(stand);

  await test.step("after Move Group", async () => {
    await stand.client.operate({ type: "node.pause", clusterId, node: owner });
    expect(await mayRunOn(owner)).toBe(true);
    await stand.client.operate({ type: "group.move", clusterId, group: "Web", node: other });
    expect(await mayRunOn(owner)).toBe(false);
    await stand.client.operate({ type: "node.resume", clusterId, node: owner });
    expect(await mayRunOn(owner)).toBe(true);
  });

  await test.step("after a move that the console did not ask for", async () => {
    await stand.client.operate({ type: "node.pause", clusterId, node: other });
    await stand.lab.host(other).run(["systemctl", "restart", "pacemaker"], { timeoutMs: 60_000 });
    await expect
      .poll(
        async () =>
          Object.values((await stand.client.state()).operations)
            .filter(({ requestedBy }) => requestedBy === "(paused node)")
            .map((operation) => ("problem" in operation ? operation.problem?.message : operation.state)),
        { timeout: 60_000 },
      )
      .toContain("succeeded");
    await stand.client.waitForState(
      `${other} is back`,
      60,
      ({ clusters }) => clusters[clusterId]?.nodes[other]?.state === "paused",
    );
    expect(await locate(stand, "alpha", "Web-Server")).toEqual([owner]);
    expect(await mayRunOn(other)).toBe(false);
    await stand.client.operate({ type: "node.resume", clusterId, node: other });
  });
});

test("drain moves everything away and keeps it away, resume ends it", async ({
  signedIn: page,
  stand,
  webCluster,
}) => {
  const [owner, other] = await webNodes(stand);
  const dialog = page.getByRole("dialog");
  const toolbar = page.getByRole("toolbar");

  await page.goto(`${webCluster.url}/nodes/${owner}`);
  await chooseCommand(page, "Action", /Drain/);
  await expect(dialog.getByText(/Web-Server moves|Web-Server stops/).first()).toBeVisible();
  await commit(dialog, "Drain node");
  expect(await locate(stand, "alpha", "Web-Server")).toEqual([other]);
  await expect(page.getByRole("row").filter({ hasText: owner }).first()).toContainText(/Paused|Draining/);

  await toolbar.getByRole("button", { name: "Resume" }).click();
  await closeWhenDone(dialog);
  await expect(page.getByRole("row").filter({ hasText: owner }).first()).toContainText("Up");
  expect(await locate(stand, "alpha", "Web-Server")).toEqual([other]);
});
