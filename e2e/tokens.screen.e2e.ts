import { commandLine } from "@/e2e/command-line";
import { expect, test } from "@/e2e/console-alone";
import { seen } from "@/e2e/seen";

test("a program gets a token from the screen, uses it on the command line, and gets nothing once it is revoked", async ({
  signedIn: page,
  stand,
  recorded,
}) => {
  const dialog = page.getByRole("dialog");
  const row = (name: string) => page.locator(`[data-token=${name}]`);
  let token = "";
  const understudy = (...argv: string[]) => commandLine(stand.console.url, token)(...argv);

  await test.step("it is made for a while and a role, with the password again, and shown once", async () => {
    await page.getByRole("button", { name: "Account" }).click();
    await dialog.getByRole("button", { name: "New Token" }).click();
    const make = dialog.getByRole("button", { name: "Create Token" });
    for (const wrong of ["Nightly", "a b", "1x", "-x"]) {
      await dialog.getByLabel(/^Name/).fill(wrong);
      await expect(dialog.getByText(/up to 30 lowercase letters/)).toBeVisible();
      await expect(make).toBeDisabled();
    }
    await dialog.getByLabel(/^Name/).fill("nightly");
    await dialog.getByLabel("Role for the whole console").selectOption("Operator");
    await dialog.getByLabel("Valid for").selectOption("7 days");
    await make.click();
    const again = dialog.getByLabel(/^Your password again/);
    await again.fill("not the password");
    await again.press("Enter");
    await expect(dialog.getByText("This is not your password")).toBeVisible();
    await again.fill(stand.console.password);
    await seen(page, "new-token");
    await again.press("Enter");
    await expect(dialog.getByText(/shown only this once/)).toBeVisible();
    token = (await dialog.locator("code").textContent()) ?? "";
    expect(token).toMatch(/^ust1_/);
    await seen(page, "token-shown");
    await dialog.getByRole("button", { name: "Close" }).last().click();
  });

  await test.step("the command line tells the state with it", async () => {
    expect((await understudy("status")).stdout).toContain(`${recorded.name}: up`);
  });

  await test.step("its owner sees when it was used, and revokes it: it opens nothing from then on", async () => {
    await page.goto(`${stand.console.url}/people`);
    await expect(row("nightly")).toContainText("Operator");
    await expect(row("nightly")).not.toContainText("never");
    await seen(page, "tokens");
    await page.getByRole("button", { name: "Revoke nightly" }).click();
    await expect(row("nightly")).toHaveCount(0);
    const refused = await understudy("status");
    expect(refused.code).toBe(3);
    expect(refused.stderr).toContain("This token is not valid");
  });
});
