import { openProperties } from "@/e2e/menus";
import { commit } from "@/e2e/operation-succeeds";
import { seen } from "@/e2e/seen";
import { expect, goBack, locate, revisionOf, test, waitHealthy, webNodes } from "@/e2e/stand";
import { changeDefinition } from "@/lab/stand/cluster-commands";
import { until } from "@/lab/stand/until";

test("health checks of two depths, possible owners and whether a failure affects the group", async ({
  signedIn: page,
  stand,
  webCluster,
}) => {
  const alpha = stand.lab.host("alpha");
  const dialog = page.getByRole("dialog");
  const first = await revisionOf(stand, webCluster);
  const open = async (kind: "groups" | "resources", name: string, tab: string) => {
    await openProperties(page, `${webCluster.url}/${kind}/${name}`, tab);
  };
  const cib = () => alpha.run(["cibadmin", "--query", "--scope", "configuration"]);

  await test.step("an agent without a deeper check says why none is offered", async () => {
    await open("resources", "Web-Address", "Advanced");
    await expect(dialog.getByText(/ocf:heartbeat:IPaddr2 has only one kind of check/)).toBeVisible();
    await expect(dialog.getByRole("checkbox", { name: "Run the thorough check regularly" })).toBeDisabled();
    await dialog.getByRole("checkbox", { name: "Run the quick check regularly" }).uncheck();
    await expect(dialog.getByRole("alert").filter({ hasText: "nothing checks the resource" })).toBeVisible();
    await dialog.getByRole("button", { name: "Cancel" }).click();
  });

  // The command that nginx's agent runs for its check of depth 30.
  for (const host of [alpha, stand.lab.host("bravo")])
    await host.writeFile("/usr/local/bin/web-is-well", "#!/bin/sh\ntest -f /run/web-is-well\n", 0o755);
  for (const host of [alpha, stand.lab.host("bravo")]) await host.writeFile("/run/web-is-well", "yes\n");
  await changeDefinition(stand.client, webCluster.id, [
    {
      type: "set-parameters",
      resource: "Web-Server",
      parameters: { external_monitor30_cmd: "/usr/local/bin/web-is-well" },
    },
  ]);

  await test.step("the thorough check is set up, its fields refuse bad values", async () => {
    await open("resources", "Web-Server", "Advanced");
    await dialog.getByRole("checkbox", { name: "Run the thorough check regularly" }).check();
    await expect(dialog.getByLabel("Interval, seconds").nth(1)).toHaveValue("60");
    await dialog.getByLabel("Depth").selectOption("30");
    await dialog.getByLabel("Interval, seconds").nth(1).fill("5");
    await expect(dialog.getByRole("alert")).toContainText("the other check already uses this interval");
    await expect(dialog.getByRole("button", { name: "Apply" })).toBeDisabled();
    await dialog.getByLabel("Interval, seconds").nth(1).fill("3");
    await dialog.getByRole("checkbox", { name: "A failure affects the group" }).uncheck();
    await dialog.getByLabel("Restarts before it moves").fill("0");
    await expect(dialog.getByRole("row").filter({ hasText: "Thorough check every, seconds" })).toBeVisible();
    await seen(page, "health-checks");
    await commit(dialog, "Apply");
    expect(await cib()).toMatch(/name="OCF_CHECK_LEVEL" value="30"/);
    expect(await cib()).toMatch(/name="critical" value="false"/);
  });

  await test.step("Pacemaker makes both; the thorough one sees more, and its failure leaves the group where it is", async () => {
    const owner = stand.lab.host((await locate(stand, "alpha", "Web-Server"))[0] ?? "");
    const history = () => alpha.run(["crm_mon", "-1", "--operations"]);
    await until("both checks went well", 30, async () => {
      const said = await history();
      return /monitor: interval="5000ms"/.test(said) && /monitor: interval="3000ms"/.test(said);
    });
    await owner.run(["rm", "/run/web-is-well"]);
    await until("it is stopped", 30, async () => (await locate(stand, "alpha", "Web-Server")).length === 0);
    await alpha.run(["crm_resource", "--wait"], { timeoutMs: 30_000 });
    expect(await alpha.run(["crm_mon", "-1"])).toMatch(/Web-Server[^\n]*web-is-well reported failure/);
    // Not critical: it went nowhere, and took nothing with it.
    expect(await locate(stand, "alpha", "Web-Server")).toEqual([]);
    expect(await locate(stand, "alpha", "Web-Address")).toEqual([owner.name]);
    await owner.writeFile("/run/web-is-well", "yes\n");
  });

  await test.step("a group with one possible owner goes there, after its effect was shown", async () => {
    await alpha.run(["crm_resource", "--cleanup", "--resource", "Web-Server"]);
    await waitHealthy(stand, webCluster);
    const [from, to] = await webNodes(stand);
    await open("groups", "Web", "General");
    const owners = dialog.getByRole("group", { name: "Possible owners" });
    await owners.getByRole("checkbox", { name: from }).uncheck();

    const preferred = dialog
      .getByRole("group", { name: "Preferred owners" })
      .getByRole("checkbox", { name: from });
    await preferred.check();
    await expect(dialog.getByText(`${from}: preferred, but not a possible owner`)).toBeVisible();
    await preferred.uncheck();
    await expect(dialog.getByText(`Web-Server moves from ${from} to ${to}`)).toBeVisible();
    await seen(page, "possible-owners");
    await commit(dialog, "Apply");
    await until(`Web is on ${to}`, 30, async () => (await locate(stand, "alpha", "Web-Server"))[0] === to);
  });

  await goBack(stand, webCluster, first);
  await waitHealthy(stand, webCluster);
});
