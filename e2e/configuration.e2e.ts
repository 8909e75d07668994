import { chooseCommand } from "@/e2e/menus";
import { closeWhenDone } from "@/e2e/operation-succeeds";
import { seen } from "@/e2e/seen";
import { expect, test } from "@/e2e/stand";

test("an element no dialog edits is added, changed and removed as XML; what Pacemaker refuses is not applied", async ({
  signedIn: page,
  stand,
  webCluster,
}) => {
  const alpha = stand.lab.host("alpha");
  const dialog = page.getByRole("dialog");
  const constraints = async () =>
    (await alpha.run(["cibadmin", "--query", "--scope", "constraints"]))
      .replace("<constraints/>", "<constraints>\n</constraints>")
      .trim();
  const before = await constraints();
  const open = async () => {
    await page.goto(webCluster.url);
    await chooseCommand(page, "View", "Configuration as XML");
    await expect(dialog.getByRole("listbox", { name: "Elements" })).toBeVisible();
  };
  const apply = async () => {
    await dialog.getByRole("button", { name: "Apply" }).click();
    await expect(dialog.locator("[data-operation]")).toHaveAttribute("data-operation", /succeeded|failed/, {
      timeout: 60_000,
    });
  };
  const xml = dialog.getByRole("textbox", { name: /^XML of/ });

  await test.step("Pacemaker refuses an unknown reference", async () => {
    await open();
    await dialog.getByRole("button", { name: "New Element" }).click();

    await xml.fill('<rsc_location id="away" rsc="Nobody" node="bravo" score="-100"/>');
    await expect(dialog.getByText(/Pacemaker found errors/).first()).toBeVisible();
    await apply();
    await expect(dialog.locator("[data-operation=failed]")).toBeVisible();
    await expect(dialog.getByText(/Pacemaker found errors/).first()).toBeVisible();
    expect(await constraints()).toBe(before);
    await dialog.getByRole("button", { name: "Back" }).click();
  });

  await test.step("a good one is previewed and put in, and nothing else changes", async () => {
    await xml.fill('<rsc_location id="away" rsc="Web" node="bravo" score="-100"/>');
    await expect(dialog.getByRole("row").filter({ hasText: "away" })).toBeVisible();
    await seen(page, "configuration-elements");
    await apply();
    await closeWhenDone(dialog);
    expect((await constraints()).replace(/\s*<rsc_location id="away"[^>]*\/>/, "")).toBe(before);
  });

  await test.step("changed and taken out again", async () => {
    await open();
    await dialog.getByRole("textbox", { name: "Filter" }).fill("away");
    await dialog.getByRole("listbox", { name: "Elements" }).selectOption("constraints/away");
    await expect(xml).toHaveValue(/score="-100"/);
    await xml.fill('<rsc_location id="away" rsc="Web" node="bravo" score="-200"/>');
    await expect(dialog.getByRole("row").filter({ hasText: "-200" })).toBeVisible();
    await apply();
    await closeWhenDone(dialog);
    expect(await constraints()).toContain('score="-200"');
    await open();
    await dialog.getByRole("listbox", { name: "Elements" }).selectOption("constraints/away");
    await dialog.getByRole("button", { name: "Remove", exact: true }).click();
    await apply();
    await closeWhenDone(dialog);
    expect(await constraints()).toBe(before);
  });
});
