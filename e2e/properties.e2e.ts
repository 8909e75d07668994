import { chooseCommand, openProperties } from "@/e2e/menus";
import { closeWhenDone, commit } from "@/e2e/operation-succeeds";
import { seen } from "@/e2e/seen";
import { expect, locate, revisionOf, test, webNodes } from "@/e2e/stand";
import { changeDefinition } from "@/lab/stand/cluster-commands";
import { until } from "@/lab/stand/until";

test("a group's properties are edited, show their effect before, collide honestly, and are taken back", async ({
  signedIn: page,
  stand,
  webCluster,
}) => {
  const alpha = stand.lab.host("alpha");
  const dialog = page.getByRole("dialog");
  const clusterId = webCluster.id;
  const first = await revisionOf(stand, webCluster);
  const [from, to] = await webNodes(stand);
  const simulated = (at: string) =>
    alpha.run(["crm_simulate", "--live-check", "--simulate", "--set-datetime", at]);

  await test.step("the effect of an edit is shown before it is made", async () => {
    await openProperties(page, `${webCluster.url}/groups/Web`);
    const preferred = dialog.getByRole("group", { name: "Preferred owners" });
    await preferred.getByRole("checkbox", { name: to }).check();
    await dialog.getByRole("tab", { name: "Failback" }).click();
    await dialog.getByRole("radio", { name: "at once" }).check();
    await expect(dialog.getByText(`Web-Server moves from ${from} to ${to}`)).toBeVisible();
    await expect(dialog.getByRole("row").filter({ hasText: "Preferred owners" })).toBeVisible();
    await seen(page, "group-properties");
    expect(await locate(stand, "alpha", "Web-Server")).toEqual([from]);
  });

  await test.step("applied, the cluster does what was shown", async () => {
    await commit(dialog, "Apply");
    await until("Web is on its preferred owner", 30, async () => {
      return (await locate(stand, "alpha", "Web-Server"))[0] === to;
    });
  });

  await test.step("back between hours: only then would it go back", async () => {
    await changeDefinition(stand.client, clusterId, [
      { type: "set-preferred-owners", group: "Web", owners: [from] },
      { type: "set-failback", group: "Web", failback: { when: "between", fromHour: 2, toHour: 4 } },
    ]);
    if (new Date().getUTCHours() !== 2 && new Date().getUTCHours() !== 3)
      expect(await locate(stand, "alpha", "Web-Server")).toEqual([to]);
    expect(await simulated("2026-11-23 03:00:00Z")).toMatch(/Move\s+Web-Server/);
    expect(await simulated("2026-11-23 12:00:00Z")).not.toMatch(/Move\s+Web-Server/);
  });

  await test.step("two administrators at once: both changes are shown, nothing is overwritten in silence", async () => {
    await openProperties(page, `${webCluster.url}/groups/Web`);
    await dialog.getByLabel("Description").fill("mine");
    await expect(dialog.getByRole("button", { name: "Apply" })).toBeEnabled();
    const seenRevision = await revisionOf(stand, webCluster);
    await stand.client.operate({
      type: "configuration.change",
      clusterId,
      expectedRevision: seenRevision,
      edits: [{ type: "describe", id: "Web", description: "theirs" }],
      reason: "they were first",
    });
    const conflict = dialog.locator("[data-conflict]");
    await expect(conflict).toContainText("they were first");
    await expect(conflict.getByRole("row").filter({ hasText: "theirs" })).toBeVisible();
    await expect(dialog.getByRole("row").filter({ hasText: "mine" })).toBeVisible();
    await expect(dialog.getByRole("button", { name: "Apply" })).toBeDisabled();
    await seen(page, "conflict");
    const late = stand.client.operate({
      type: "configuration.change",
      clusterId,
      expectedRevision: seenRevision,
      edits: [{ type: "describe", id: "Web", description: "late" }],
    });
    await expect(late).rejects.toThrow(/Another person changed the configuration/);
    const cib = () => alpha.run(["cibadmin", "--query", "--scope", "resources"]);
    expect(await cib()).toContain('description="theirs"');

    await conflict.getByRole("button", { name: "Discard My Changes" }).click();
    await expect(dialog.getByLabel("Description")).toHaveValue("theirs");
    await expect(conflict).toBeHidden();
    await dialog.getByLabel("Description").fill("mine after all");
    await dialog.getByLabel("Why (kept with the revision)").fill("the better text");
    await commit(dialog, "Apply", 30_000);
    expect(await cib()).toContain('description="mine after all"');
  });

  await test.step("a value the resource agent refuses is not applied", async () => {
    await openProperties(page, `${webCluster.url}/resources/Web-Address`, "Parameters");
    await dialog.getByLabel(/^IP address/).fill("not-an-address");
    await expect(dialog.getByText(/not an address of this network/).first()).toBeVisible({ timeout: 30_000 });
    await expect(dialog.getByRole("button", { name: "Apply" })).toBeDisabled();
    await seen(page, "resource-properties");
    await openProperties(page, `${webCluster.url}/resources/Web-Server`, "Parameters");
    await dialog.getByLabel(/^Configuration file/).fill("/etc/nginx/none.conf");
    await dialog.getByRole("button", { name: "Apply" }).click();
    await expect(dialog.getByText(/none.conf does not exist on (alpha|bravo)/).first()).toBeVisible({
      timeout: 30_000,
    });
    await dialog.getByRole("button", { name: "Close" }).last().click();
    expect(await alpha.run(["cibadmin", "--query"])).not.toContain("none.conf");
  });

  await test.step("an earlier revision is brought back with one click", async () => {
    await page.goto(webCluster.url);
    await chooseCommand(page, "View", /Revisions/);
    await dialog
      .getByRole("radio")
      .nth((await revisionOf(stand, webCluster)) - first)
      .check();
    await expect(dialog.getByRole("row").filter({ hasText: "Preferred owners" }).first()).toBeVisible();
    await seen(page, "revisions");
    await dialog.getByRole("button", { name: /Go Back/ }).click();
    await closeWhenDone(dialog);
    const cib = await alpha.run(["cibadmin", "--query", "--scope", "configuration"]);
    expect(cib).not.toContain("prefers.Web");
    expect(cib).not.toContain("Web.failback");
  });
});
