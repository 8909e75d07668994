import { chooseCommand } from "@/e2e/menus";
import { operationSucceeds } from "@/e2e/operation-succeeds";
import { seen } from "@/e2e/seen";
import { commitDangerous, expect, revisionOf } from "@/e2e/stand";
import { NAMES, others, test } from "@/e2e/trio";
import { changeDefinition, evictNode } from "@/lab/stand/cluster-commands";
import { until } from "@/lab/stand/until";

test.use({ standName: "data-guard" });

/** As other tools make it. Without a recurring monitor, the test can set the promotion scores itself. */
const clone = `<clone id="ms_ledger">
  <meta_attributes id="ms_ledger-meta"><nvpair id="ms_ledger-promotable" name="promotable" value="true"/></meta_attributes>
  <primitive id="ledger" class="ocf" provider="pacemaker" type="Stateful"/>
</clone>`;
const colocation = `<rsc_colocation id="ip-with-ledger" rsc="Ledger" with-rsc="ms_ledger" with-rsc-role="Promoted" score="INFINITY"/>`;

test("no ordinary command takes an application from its only current copy", async ({
  signedIn: page,
  stand,
  trio,
}) => {
  test.setTimeout(600_000);
  const { client, lab } = stand;
  const clusterId = trio.id;
  const dialog = page.getByRole("dialog");
  const open = (path: string) => page.goto(`${stand.console.url}/clusters/${clusterId}/${path}`);
  const cluster = async () => (await client.state()).clusters[clusterId];
  const standings = async () =>
    Object.fromEntries(
      ((await cluster())?.applications.Ledger?.dataSets[0]?.copies ?? []).map((copy) => [
        copy.place,
        copy.standing,
      ]),
    );

  const address = {
    name: "Ledger-Address",
    type: "ocf:heartbeat:IPaddr2",
    parameters: { ip: trio.address.replace(/\d+$/, "161") },
  };
  await client.operate({ type: "group.create", clusterId, group: { name: "Ledger", resources: [address] } });
  await changeDefinition(stand.client, trio.id, [
    { type: "set-element", section: "resources", id: null, xml: clone },
    { type: "set-element", section: "constraints", id: null, xml: colocation },
  ]);
  await expect
    .poll(async () => Object.values(await standings()).sort(), { timeout: 60_000 })
    .toEqual(["current", "current", "newest"]);
  const before = await standings();
  const primary = NAMES.find((name) => before[name] === "newest") ?? "";
  const [first, second] = others(primary);
  const setScore = (node: string, score: number) =>
    lab
      .host(primary)
      .run([
        "crm_attribute",
        "--node",
        node,
        "--lifetime=reboot",
        "--name=master-ledger",
        `--update=${score}`,
      ]);
  await until(
    "Ledger follows its primary",
    60,
    async () => (await cluster())?.groups.Ledger?.owner === primary,
  );

  await test.step("a clone without a promotable standby survives no failure", async () => {
    for (const node of [first, second]) await setScore(node, -1000);
    await expect
      .poll(standings, { timeout: 30_000 })
      .toEqual({ [primary]: "newest", [first]: "behind", [second]: "behind" });
    expect((await cluster())?.survives).toBe(0);
    await open("groups/Ledger");
    await expect(page.locator(`[data-copy=${first}]`)).toContainText("behind");
    await seen(page, "application-facts");
  });

  await test.step("Drain, Restart Server and Evict show the refusal before the click, and the API changes nothing", async () => {
    await open(`nodes/${primary}`);
    await chooseCommand(page, "Action", /Drain/);
    await expect(dialog.getByRole("alert")).toContainText(`Only ${primary} has the current data of Ledger`);
    await dialog.getByRole("button", { name: "Cancel" }).click();
    await chooseCommand(page, "Action", /Restart Server/);
    await expect(dialog.getByRole("alert")).toContainText(`Only ${primary} has the current data of Ledger`);
    await seen(page, "restart-refused");
    await dialog.getByRole("button", { name: "Cancel" }).click();
    await chooseCommand(page, "Action", /Evict/);
    await expect(dialog.getByRole("alert")).toContainText(`${primary} has the only current copy`);
    await dialog.getByLabel(new RegExp(`Type ${primary}`)).fill(primary);
    await dialog.getByLabel("Why (kept with the operation)").fill("tried");
    await expect(dialog.getByRole("button", { name: "Evict", exact: true })).toBeDisabled();
    await seen(page, "evict-refused");
    const revision = await revisionOf(stand, trio);
    await expect(evictNode(client, clusterId, primary)).rejects.toMatchObject({
      problem: { code: "safety.last-copy-leaves" },
    });
    await expect(
      client.operate({ type: "group.delete", clusterId, group: "ms_ledger", resources: ["ledger"] }),
    ).rejects.toMatchObject({
      problem: { code: "safety.group-stranded" },
    });
    expect(await revisionOf(stand, trio)).toBe(revision);
    expect(await lab.host(first).run(["crm_resource", "--resource=ms_ledger", "--locate"])).toContain(
      `${primary} Promoted`,
    );
  });

  await test.step("the open dialog drops its refusal when a standby has caught up", async () => {
    await setScore(first, 5);
    await expect(dialog.getByRole("button", { name: "Evict", exact: true })).toBeEnabled({ timeout: 30_000 });
    await dialog.getByRole("button", { name: "Cancel" }).click();
  });

  await test.step("a node that is evicted while it is off is cleaned up when it returns", async () => {
    const host = lab.host(second);
    await client.operate({
      type: "node.fence",
      clusterId,
      node: second,
      action: "off",
      confirmName: second,
      reason: "broken",
    });
    await until(`${second} is down`, 60, async () => {
      const node = (await cluster())?.nodes[second];
      return node?.state === "down" && node.agent === "silent";
    });
    await open(`nodes/${first}`);
    await chooseCommand(page, "Action", /Evict/);
    await expect(dialog.getByRole("alert")).toContainText(`The agents on ${second} are not connected`);
    await seen(page, "evict-nodes-away");
    await open(`nodes/${second}`);
    await chooseCommand(page, "Action", /Evict/);
    await dialog.getByLabel(new RegExp(`Type ${second}`)).fill(second);
    await dialog.getByLabel("Why (kept with the operation)").fill("broken");
    await commitDangerous(dialog, "Evict", stand);
    await operationSucceeds(dialog, 120_000);
    await expect(dialog).toContainText(`${second} keeps its copy of the data of Ledger`);
    await seen(page, "evicted");
    await host.start();
    await until(
      "its configuration and key are gone",
      120,
      async () => (await host.exec(["ls", "/etc/corosync"])).stdout.match(/authkey|corosync\.conf/) === null,
    );
  });

  await test.step("deleting a part leads to the application", async () => {
    await open("groups/ms_ledger");
    await chooseCommand(page, "Action", /Delete/);
    await expect(dialog).toContainText("ms_ledger is a part of Ledger");
    await expect(dialog).toContainText(`The newest data of ledger stays on ${primary}.`);
    await expect(dialog.getByRole("radio", { name: "Keep it on the nodes" })).toBeChecked();
    await seen(page, "delete-application");
    await dialog.getByRole("button", { name: "Delete Application", exact: true }).click();
    await operationSucceeds(dialog, 120_000);
    await expect(dialog).toContainText(`The newest copy is on ${primary}.`);
    await seen(page, "application-deleted");
    expect(await lab.host(primary).run(["cibadmin", "--query", "--scope=configuration"])).not.toMatch(
      /<(clone|group|rsc_colocation) id="[^"]*ledger/i,
    );
  });
});
