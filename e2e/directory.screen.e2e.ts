import { expect, test } from "@/e2e/console-alone";
import { seen } from "@/e2e/seen";
import { submitSignIn } from "@/e2e/stand";
import { BASE, LabLdapServer, SEARCH_ACCOUNT } from "@/lab/stand/ldap-server";

const PASSWORD = "pat's domain password";

let ldap: LabLdapServer;
test.beforeAll(async () => {
  ldap = await LabLdapServer.start();
  await ldap.addGroup("Cluster Operators", [await ldap.addPerson("pat", PASSWORD)]);
});
test.afterAll(() => ldap.close());

test("an owner sets up and tests a directory, and a member of a group signs in with that group's role", async ({
  signedIn: owner,
  stand,
  browser,
}) => {
  const { url, password } = stand.console;
  const dialog = owner.getByRole("dialog");
  const result = dialog.getByRole("region", { name: "Result of the test" });
  const pat = await (await browser.newContext()).newPage();

  try {
    await test.step("Test names the missing authority, then shows the person's role", async () => {
      await owner.goto(`${url}/people`);
      await owner.getByRole("button", { name: "Set Up Directory" }).click();
      await dialog.getByLabel("Kind of directory").selectOption("Other LDAP server");
      await dialog.getByLabel(/^Servers/).fill(ldap.addresses.ldaps);
      await dialog.getByLabel(/^Base DN/).fill(BASE);
      await dialog.getByLabel(/^Search account/).fill(SEARCH_ACCOUNT.dn);
      await dialog.getByLabel(/^Password of the search account/).fill(SEARCH_ACCOUNT.password);
      await dialog.getByLabel("Group 1", { exact: true }).fill("Cluster Operators");
      await dialog.getByLabel("Role of group 1").selectOption("Operator");
      await dialog.getByLabel(/^User name to test/).fill("pat");
      await dialog.getByRole("button", { name: "Test", exact: true }).click();
      await dialog.getByLabel(/^Your password again/).fill(password);
      await owner.keyboard.press("Enter");
      await expect(result).toContainText("is not from a trusted authority");
      await seen(owner, "directory-untrusted");
      await dialog.getByLabel(/^Certificate of your own authority/).fill(ldap.authority);
      await dialog.getByRole("button", { name: "Test", exact: true }).click();
      await expect(result).toContainText("Whole console: Operator");
      await seen(owner, "directory-tested");
      await dialog.getByRole("button", { name: "Save" }).click();
      await expect(owner.getByText("Accounts and groups were checked")).toBeVisible();
    });

    await test.step("the person signs in on the usual form and is listed", async () => {
      await pat.goto(url);
      await submitSignIn(pat, "EXAMPLE\\pat", PASSWORD);
      await expect(pat.getByRole("menubar")).toBeVisible({ timeout: 30_000 });
      await owner.getByRole("button", { name: "Check Now" }).click();
      await expect(owner.locator('[data-person="pat@example.org"]')).toContainText("Operator");
      await seen(owner, "directory-people");
    });

    await test.step("Save asks again before it takes a person's access", async () => {
      await owner.getByRole("button", { name: "Directory Settings" }).click();
      await dialog.getByRole("button", { name: "Remove group 1" }).click();
      await dialog.getByRole("button", { name: "Save" }).click();
      await expect(result).toContainText("pat@example.org");
      await seen(owner, "directory-losing");
      expect((await pat.request.get(`${url}/api/v1/session`)).status()).toBe(200);
      await dialog.getByRole("button", { name: "Save Anyway" }).click();
      await expect(owner.locator('[data-person="pat@example.org"]')).toContainText("no access");
    });
  } finally {
    // Other tests share this console.
    await pat.context().close();
    await stand.client.call("confirmPassword", { body: { password } });
    await stand.client.call("removeDirectory");
  }
});
