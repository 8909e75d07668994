import type { Locator } from "@playwright/test";
import { BELL } from "@/e2e/bad-fields";
import { chooseCommand } from "@/e2e/menus";
import { commit } from "@/e2e/operation-succeeds";
import { seen } from "@/e2e/seen";
import { expect, locate, test } from "@/e2e/stand";
import { until } from "@/lab/stand/until";

test("the wizard makes a whole application of a service and its address, and clients reach it", async ({
  signedIn: page,
  stand,
  webCluster,
}) => {
  const dialog = page.getByRole("dialog");
  const next = dialog.getByRole("button", { name: "Next" });
  const alpha = stand.lab.host("alpha");
  const address = alpha.addresses.public.replace(/\d+$/, "150");
  // A service of nothing but a name, so that only its owner answers to it.
  for (const name of ["alpha", "bravo"]) {
    const host = stand.lab.host(name);
    await host.writeFile(
      "/etc/systemd/system/till.service",
      "[Service]\nExecStart=/bin/sleep infinity\n[Install]\nWantedBy=multi-user.target\n",
    );
    await host.run(["systemctl", "daemon-reload"]);
  }
  await stand.lab.host("bravo").run(["systemctl", "enable", "till"]);
  await page.goto(webCluster.url);
  await chooseCommand(page, "File", /New Application/);

  const back = dialog.getByRole("button", { name: "Back" });
  const choose = async (template: RegExp) => dialog.getByRole("radio", { name: template }).check();
  /** From the first page to the settings, over an address that is free. */
  const toSettings = async () => {
    await next.click();
    await expect(next).toBeEnabled({ timeout: 20_000 });
    await next.click();
  };

  await test.step("applications are found by everyday words", async () => {
    const search = dialog.getByLabel("Search applications");
    await search.fill("windows folder");
    await expect(dialog.getByRole("radio")).toHaveCount(1);
    await search.press("Enter");
    await expect(dialog.getByRole("radio", { name: /^Samba/ })).toBeChecked();
    await search.fill("nothing of the kind");
    await expect(dialog.getByText(/^No application matches/)).toBeVisible();
    await search.fill("");
    await choose(/^nginx/);
    await seen(page, "application-kind");
  });

  await test.step("bad answers are refused at their fields, page by page", async () => {
    const name = dialog.getByLabel("Application name");
    const clients = dialog.getByLabel("Address for its clients");
    const refuses = async (field: Locator, ...bad: string[]) => {
      const good = await field.inputValue();
      for (const value of bad) {
        await field.fill(value);
        await expect(field).toHaveAttribute("aria-invalid", "true", { timeout: 20_000 });
        await expect(field).toHaveAccessibleDescription(/\p{L}{3}/u);
        await expect(next).toBeDisabled();
      }
      await field.fill(good);
    };
    await name.fill("Till");
    await refuses(name, "", "Web", "1x", "网站", BELL);
    await next.click();
    await clients.fill(address);
    await refuses(clients, "", "10.77", BELL, webCluster.address);
    await expect(next).toBeEnabled({ timeout: 20_000 });
    await next.click();
    await refuses(dialog.getByLabel("Configuration file"), "/etc/nginx/nginx.conf", `/${BELL}`);
    await refuses(dialog.getByLabel("Port", { exact: true }), "http", "70000");
    await back.click();
    await back.click();
    await choose(/^Any systemd service/);
    await toSettings();
    await expect(next).toBeDisabled();
    await dialog.getByLabel("Where is its data?").selectOption("On a shared disk that all nodes see");
    await dialog.getByLabel("Device").fill("/dev/vdb");
    await dialog.getByLabel("Mounted at").fill("/srv/till");
    await refuses(dialog.getByLabel("Device"), "", BELL);
    await refuses(dialog.getByLabel("Mounted at"), "", "srv", `/${BELL}`);
  });

  await test.step("a database is asked for in a few questions, and the nodes that lack it are named", async () => {
    await back.click();
    await back.click();
    await choose(/^PostgreSQL/);
    await expect(next).toBeDisabled();
    await choose(/^Keep it on a cluster disk/);
    await toSettings();
    const version = dialog.getByLabel("PostgreSQL version");
    const data = dialog.getByLabel("Data directory");
    await version.fill("14");
    await expect(data).toHaveValue("/var/lib/postgresql/14/main");
    for (const node of ["alpha", "bravo"])
      await expect(
        dialog.getByText(`The package postgresql is not installed on ${node}.`, { exact: false }),
      ).toBeVisible({ timeout: 20_000 });
    const place = dialog.getByLabel("Where is its data?");
    await place.selectOption("On a shared disk that all nodes see");
    await seen(page, "application-database");
    await expect(dialog.getByLabel("Mounted at")).toHaveValue("/var/lib/postgresql");
    await dialog.getByLabel("Mounted at").fill("/srv/till");
    await expect(data).toHaveAttribute("aria-invalid", "true");
    await expect(next).toBeDisabled();
    await dialog.getByLabel("Mounted at").fill("/var/lib/postgresql");
    await expect(data).not.toHaveAttribute("aria-invalid", "true");
    await back.click();
    await next.click();
    await expect(version).toHaveValue("14");
    await back.click();
    await back.click();
  });

  await test.step("a service that starts at boot is refused until that is switched off", async () => {
    await choose(/^Any systemd service/);
    await toSettings();
    await dialog.getByLabel("Service").selectOption("till");
    await dialog.getByLabel("Where is its data?").selectOption("It has none, or the same on every node");
    await expect(dialog.getByText("till starts at boot on bravo", { exact: false })).toBeVisible({
      timeout: 20_000,
    });
    await expect(next).toBeDisabled();
    await seen(page, "application-parts");
    await stand.lab.host("bravo").run(["systemctl", "disable", "--now", "till"]);
    await expect(next).toBeEnabled({ timeout: 20_000 });
  });

  await test.step("made, it runs on one node, and moves with the cluster's own words", async () => {
    await next.click();
    await dialog.getByLabel("bravo", { exact: true }).check();
    await seen(page, "application-review");
    await commit(dialog, "Create", 90_000);
    expect(await locate(stand, "alpha", "Till-Service")).toEqual(["bravo"]);
    const bravo = stand.lab.host("bravo");
    expect((await bravo.run(["systemctl", "is-active", "till.service"])).trim()).toBe("active");
    expect(await bravo.run(["ip", "-brief", "address"])).toContain(`${address}/24`);
  });

  await stand.client.operate({ type: "group.take-offline", clusterId: webCluster.id, group: "Till" });
  for (const resource of ["Till-Service", "Till-Address"])
    await stand.client.operate({ type: "resource.delete", clusterId: webCluster.id, resource });
  await stand.client.operate({ type: "group.delete", clusterId: webCluster.id, group: "Till" });
  await until(
    "nothing of it is left",
    20,
    async () => !(await alpha.run(["crm_mon", "-1"])).includes("Till"),
  );
});
