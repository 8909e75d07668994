import { openProperties } from "@/e2e/menus";
import { operationSucceeds } from "@/e2e/operation-succeeds";
import { seen } from "@/e2e/seen";
import { expect } from "@/e2e/stand";
import { served, test } from "@/e2e/trio";
import { firstNetworks } from "@/lab/layout";
import { SwitchControl } from "@/lab/switch-control";

test.use({ standName: "before-fencing", labOptions: { servers: 3 } });

test("a group without data is served again while its lost node is still being fenced", async ({
  signedIn: page,
  stand,
  trio,
}) => {
  test.setTimeout(300_000);
  const { id: clusterId, address } = trio;
  const dialog = page.getByRole("dialog");
  const power = new SwitchControl(stand.lab);

  await test.step("a person chooses it beside its worst case", async () => {
    await openProperties(page, `${stand.console.url}/clusters/${clusterId}/groups/Web`, "Failover");
    await expect(dialog.getByRole("radio", { name: "After fencing" })).toBeChecked();
    await dialog.getByRole("radio", { name: /^At once/ }).check();
    await expect(dialog).toContainText("its address answers twice");
    await expect(dialog).toContainText("Waits for fencing", { timeout: 20_000 });
    await seen(page, "fencing-wait");
    await dialog.getByRole("button", { name: "Apply" }).click();
    await operationSucceeds(dialog);
  });

  const owner = stand.lab.host(await served(address));
  await test.step("its node is cut off: another one serves, and the first gives the address up, before any fencing", async () => {
    await page.goto(`${stand.console.url}/clusters/${clusterId}`);
    await power.behave({ delayMs: 45_000 });
    for (const network of firstNetworks) await owner.unplug(network);
    const next = await served(address, 30);
    expect(next).not.toBe(owner.name);
    await expect
      .poll(() => owner.run(["ip", "-o", "address"]), { timeout: 20_000 })
      .not.toContain(` ${address}/`);
    const web = async () => (await stand.client.state()).clusters[clusterId]?.groups.Web;
    await expect.poll(web, { timeout: 10_000 }).toMatchObject({ state: "online", owner: next });
    expect(await power.doneSince(0)).toEqual([]);
    await expect(page.getByRole("main").getByRole("row", { name: /Web/ }).first()).toContainText(next);
    await seen(page, "served-before-fencing");
  });

  await test.step("the node is fenced all the same, and returns", async () => {
    await power.behave({});
    await expect
      .poll(() => power.doneSince(0), { timeout: 60_000 })
      .toContainEqual(expect.objectContaining({ plug: owner.name, action: "off" }));
    for (const network of firstNetworks) await owner.plug(network);
    await stand.client.waitForState(
      "the cluster is up",
      90,
      ({ clusters }) => clusters[clusterId]?.state === "up",
    );
    await seen(page, "after-fencing");
  });
});
