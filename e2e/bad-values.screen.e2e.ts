import { type BadValue, badNames, control, refusedAt, refuses, required, tooLong } from "@/e2e/bad-fields";
import { expect, test } from "@/e2e/console-alone";
import { chooseCommand, openProperties } from "@/e2e/menus";
import { seen } from "@/e2e/seen";

// What other programs send instead is tried against the API, in server/http/bad-requests.test.ts.
test("a bad value in a dialog is refused at its field", async ({ signedIn: page, stand, recorded }) => {
  const url = `${stand.console.url}/clusters/${recorded.id}`;
  const nodes = Object.keys(recorded.nodes);
  const [node = "", other = ""] = nodes;
  const dialog = page.getByRole("dialog");
  const [name, description] = [dialog.getByLabel("Name"), dialog.getByLabel("Description")];
  const command = async (place: string, menu: string, item: RegExp) => {
    await page.goto(url + place);
    await chooseCommand(page, menu, item);
  };
  async function refusesLimits(button: string): Promise<void> {
    const bad = (said: RegExp, ...values: string[]) => values.map((value): BadValue => [value, said]);
    await refuses(dialog.getByLabel("Maximum failovers"), button, ...bad(/0.*1000/, "-1", "1001", "x"));
    await refuses(dialog.getByLabel("Period, hours"), button, ...bad(/0.*1193/, "1194", "1.5", ""));
  }

  await test.step("New Group", async () => {
    await command("/groups", "File", /New Group/);
    await name.fill("Fine");
    await refuses(description, "Create", control, tooLong);
    await refusesLimits("Create");
    await refuses(name, "Create", ...badNames, ["Web", /taken/]);
  });

  await test.step("properties of a group", async () => {
    await openProperties(page, `${url}/groups/Web`);
    await refuses(name, "Apply", required, ...badNames, ["Web-Server", /taken/]);
    await refuses(description, "Apply", control, tooLong);
    const owners = dialog.getByRole("group", { name: "Possible owners" });
    for (const each of nodes) await owners.getByRole("checkbox", { name: each }).uncheck();
    await expect(owners.getByRole("alert")).toContainText("At least one node");
    await expect(dialog.getByRole("button", { name: "Apply" })).toBeDisabled();
    for (const each of nodes) await owners.getByRole("checkbox", { name: each }).check();

    await dialog.getByRole("tab", { name: "Failover" }).click();
    await dialog.getByRole("radio", { name: /stays failed/ }).check();
    await refusesLimits("Apply");
    for (const [label, effect] of [
      ["Maximum failovers", "the group never fails over"],
      ["Period, hours", "this limit has no effect"],
    ] as const) {
      await dialog.getByLabel(label).fill("0");
      await expect(dialog.getByRole("status").filter({ hasText: effect })).toBeVisible();
      await dialog.getByLabel(label).fill("1");
    }

    await dialog.getByRole("tab", { name: "Failback" }).click();
    await dialog.getByRole("radio", { name: "between these hours" }).check();
    const end = dialog.getByLabel("Until", { exact: true });
    await end.selectOption("22:00");
    await refusedAt(end, /must differ from the start/);
    await expect(dialog.getByRole("button", { name: "Apply" })).toBeDisabled();
    await seen(page, "group-failback");
  });

  await test.step("properties of a node and a network", async () => {
    const [network, taken = ""] = Object.keys(recorded.networks);
    await openProperties(page, `${url}/nodes/${node}`);
    await refuses(description, "Apply", control, tooLong);
    await openProperties(page, `${url}/networks/${network}`);
    await refuses(description, "Apply", control, tooLong);
    await refuses(name, "Apply", required, ...badNames.slice(0, 2), [taken, /taken/]);
  });

  await test.step("configuration as XML", async () => {
    await command("", "View", /Configuration as XML/);
    await dialog.getByRole("button", { name: "New Element" }).click();
    const xml = dialog.getByRole("textbox", { name: /^XML of/ });
    await xml.fill('<rsc_ticket id="site" rsc="Web" ticket="site"/>');
    await refuses(
      xml,
      "Apply",
      ["<rsc_ticket", /not well-formed/],
      ['<rsc_ticket rsc="Web" ticket="site"/>', /one complete XML element with an id/],
    );
  });

  await test.step("names typed as confirmation, and the reason of a fencing", async () => {
    for (const [place, item, wanted, button] of [
      [`/nodes/${node}`, /Evict/, node, "Evict"],
      ["", /Stop Cluster…/, recorded.name, "Stop"],
      ["", /Destroy/, recorded.name, "Destroy"],
      [`/nodes/${node}`, /^Fence/, node, "Restart Hard"],
    ] as const) {
      await command(place, "Action", item);
      const typed = dialog.getByLabel(new RegExp(`^Type ${wanted}`));
      await typed.fill(wanted);
      const wrong = [other, `${wanted} `, `${wanted}2`, wanted.toUpperCase()];
      await refuses(typed, button, ...wrong.map((value): BadValue => [value, new RegExp(`not ${wanted}`)]));
    }
    await refuses(dialog.getByLabel("Why"), "Restart Hard", control);
  });

  await test.step("a time of the history that ends before it begins", async () => {
    await page.goto(`${url}/history`);
    await page.getByLabel("From", { exact: true }).fill("2026-11-23T10:00:00");
    const until = page.getByLabel("Until", { exact: true });
    await until.fill("2026-11-23T09:00:00");
    await refusedAt(until, /before the start/);
  });
});
