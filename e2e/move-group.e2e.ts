import { commandLine } from "@/e2e/command-line";
import { closeWhenDone } from "@/e2e/operation-succeeds";
import { seen } from "@/e2e/seen";
import { expect, locate, test, webNodes } from "@/e2e/stand";
import { servedBy } from "@/lab/stand/web-page";

test("a dragged group moves after a question, and leaves no constraint", async ({
  signedIn: page,
  stand,
  webCluster,
}) => {
  const [from, to] = await webNodes(stand);
  await stand.client.operate({ type: "fencing.test", clusterId: webCluster.id, device: "power-switch" });
  await page.goto(`${webCluster.url}/groups/Web`);
  await expect(page.locator("[data-readiness=yes]")).toContainText(to);
  await page.goto(stand.console.url);
  const card = page.locator(`[data-cluster=${webCluster.name}]`);
  await expect(card.locator(`[data-group=Web][data-owner=${from}]`)).toBeVisible();
  const dialog = page.getByRole("dialog");
  // What comes in while the mouse is on its way can move the node away from under it: as anyone would, try again.
  await expect(async () => {
    await card.locator("[data-group=Web]").dragTo(card.locator(`[data-node=${to}]`));
    await expect(dialog).toBeVisible({ timeout: 2_000 });
  }).toPass({ timeout: 15_000 });
  await expect(dialog.getByRole("radio", { name: to })).toBeChecked();
  expect(await locate(stand, "alpha", "Web-Server")).toEqual([from]); // asked, not done
  await seen(page, "move-group");
  await dialog.getByRole("button", { name: "Move", exact: true }).click();
  await expect(dialog.getByText(/Service restored after/)).toBeVisible({ timeout: 60_000 });
  await dialog.getByRole("button", { name: "Close" }).last().click();
  await expect(card.locator(`[data-group=Web][data-owner=${to}]`)).toBeVisible();
  await servedBy(webCluster.address, to);
  expect(await locate(stand, "alpha", "Web-Server")).toEqual([to]);
  expect(await stand.lab.host(to).run(["cibadmin", "--query", "--scope", "constraints"])).not.toContain(
    "cli-",
  );
});

test("on a phone a group is found, moved, taken offline and brought online with the thumb", async ({
  signedIn: page,
  stand,
  webCluster,
}) => {
  const home = webCluster.url;
  const bar = page.getByRole("navigation", { name: "Tree and commands" });
  const dialog = page.getByRole("dialog");
  const command = (name: string) => bar.getByRole("button", { name });
  const ends = async () => {
    await closeWhenDone(dialog);
    await expect(dialog).toHaveCount(0);
  };
  await page.setViewportSize({ width: 390, height: 844 });

  await test.step("the dashboard says who serves", async () => {
    const [owner = ""] = await locate(stand, "alpha", "Web-Server");
    await page.goto(stand.console.url);
    await expect(page.locator(`[data-group=Web][data-owner=${owner}]`)).toBeVisible();
    await seen(page, "phone-dashboard");
  });

  await test.step("the tree is behind a button and leads to the group, with what is in it", async () => {
    await command("Objects").click();
    await seen(page, "phone-tree");
    await dialog.getByRole("treeitem", { name: "Web", exact: true }).click();
    await expect(dialog).toHaveCount(0);
    await expect(page).toHaveURL(`${home}/groups/Web`);
    await expect(page.locator("[data-details=Web]")).toContainText("Online");
    await expect(page.locator("[data-row=Web-Server]")).toContainText("Online");
    await seen(page, "phone-group");
  });

  await test.step("it is moved", async () => {
    const [, to] = await webNodes(stand);
    await command("Move Group").click();
    await dialog.getByRole("radio", { name: to }).check();
    await seen(page, "phone-move");
    await dialog.getByRole("button", { name: "Move", exact: true }).click();
    await ends();
    expect(await locate(stand, "alpha", "Web-Server")).toEqual([to]);
  });

  await test.step("it is taken offline and brought online; what cannot act now says why", async () => {
    await command("Take Offline").click();
    await dialog.getByRole("button", { name: "Take group offline" }).click();
    await ends();
    expect(await locate(stand, "alpha", "Web-Server")).toEqual([]);
    await command("Commands").click();
    await expect(dialog.getByRole("button", { name: /Take Offline/ })).toContainText(
      "It is offline already.",
    );
    await seen(page, "phone-commands");
    await dialog.getByRole("button", { name: "Close" }).click();
    await command("Bring Online").click();
    await ends();
    expect((await locate(stand, "alpha", "Web-Server")).length).toBe(1);
  });

  await test.step("no page scrolls sideways, neither here nor at 200 % zoom", async () => {
    const places = ["", "/groups", "/nodes/alpha", "/events", "/history", "/drills", "/logs", "/storage"];
    for (const size of [
      { width: 390, height: 844 },
      { width: 640, height: 400 },
    ]) {
      await page.setViewportSize(size);
      for (const place of places) {
        await page.goto(`${home}${place}`);
        await expect(page.locator("[data-live=live]")).toBeAttached();
        await expect(page.locator("main")).not.toBeEmpty();
        const tooWide = () => page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
        await expect.poll(tooWide, { message: `${place} at ${size.width}` }).toBeLessThanOrEqual(0);
      }
      await page.goto(stand.console.url);
      await expect(page.locator("[data-group=Web]")).toBeVisible();
      await page.screenshot({ path: test.info().outputPath(`dashboard-${size.width}.png`) });
    }
  });
});

test("a program with an operator's token moves the group", async ({ stand, webCluster }) => {
  await stand.client.call("confirmPassword", { body: { password: stand.console.password } });
  const { secret } = await stand.client.call("createApiToken", {
    body: { name: "nightly", validDays: 7, dangerous: false, rights: { console: "operator", clusters: {} } },
  });
  const understudy = commandLine(stand.console.url, secret);

  await test.step("the command line tells the state, and moves the group on the real cluster", async () => {
    const status = await understudy("status");
    expect(status.stdout).toMatch(/^webpair: up/m);
    expect(status.stdout).toMatch(/Web +online +(alpha|bravo)/);
    const [, to] = await webNodes(stand);
    const moved = await understudy("move", "Web", "--to", to);
    expect([moved.code, moved.stdout]).toEqual([
      0,
      expect.stringMatching(/^done; it was away for \d+(\.\d+)? s/),
    ]);
    await servedBy(webCluster.address, to);
    expect(await locate(stand, "alpha", "Web-Server")).toEqual([to]);
    const listed = JSON.parse((await understudy("status", "--json")).stdout);
    expect(listed[0].groups.Web.owner).toBe(to);
  });

  await test.step("what it was not made for is refused, in words", async () => {
    const { client } = stand;
    const wrong = await understudy("move", "Web", "--to", "charlie");
    expect([wrong.code, wrong.stdout]).toEqual([3, ""]);
    expect(await understudy("drain", "nowhere")).toMatchObject({ code: 2 });
    const last = await client.call("listAudit", { query: { user: "admin (nightly)", limit: "20" } });
    expect(last.entries.map(({ action, outcome }) => `${action} ${outcome}`)).toEqual(
      expect.arrayContaining(["group.move refused", "group.move accepted", "group.move succeeded"]),
    );
  });
});
