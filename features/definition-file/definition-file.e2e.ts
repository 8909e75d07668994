import { readFile } from "node:fs/promises";
import { chooseCommand } from "@/e2e/menus";
import { operationSucceeds } from "@/e2e/operation-succeeds";
import { seen } from "@/e2e/seen";
import { expect, goBack, locate, test } from "@/e2e/stand";

test("an exported definition brings a deleted group back", async ({ signedIn: page, stand, webCluster }) => {
  test.setTimeout(300_000);
  const { client, lab } = stand;
  const clusterId = webCluster.id;
  const dialog = page.getByRole("dialog");
  const commit = dialog.getByRole("button", { name: "Import", exact: true });
  const resources = () => lab.host("alpha").run(["cibadmin", "--query", "--scope", "resources"]);
  const choose = async (buffer: Buffer) => {
    const chooser = page.waitForEvent("filechooser");
    await dialog.getByRole("button", { name: /Choose File|选择文件/ }).press("Enter");
    await (await chooser).setFiles({ name: "webpair.json", mimeType: "application/json", buffer });
  };
  const openIn = async (value: "en" | "zh") => {
    await page.context().addCookies([{ name: "understudy-language", value, url: stand.console.url }]);
    await page.goto(webCluster.url);
  };

  const job = { name: "Job", type: "ocf:pacemaker:Dummy", parameters: { passwd: "of-the-export" } };
  await client.operate({ type: "resource.create", clusterId, group: "Web", resource: job });
  await openIn("en");
  await chooseCommand(page, "File", /Export Definition/);
  await expect(dialog).toContainText("Export Definition of webpair");
  await seen(page, "export");
  const download = page.waitForEvent("download");
  await dialog.getByRole("link", { name: "Save File" }).press("Enter");
  expect((await download).suggestedFilename()).toMatch(/^webpair-revision-\d+\.json$/);
  const text = await readFile(await (await download).path(), "utf8");
  expect(text).not.toContain(lab.powerSwitch.password);
  expect(text).not.toContain(job.parameters.passwd);
  await page.keyboard.press("Escape");

  await test.step("wrong, unsafe and unchanged files cannot be imported", async () => {
    await chooseCommand(page, "File", /Import Definition/);
    await choose(Buffer.from(text));
    await expect(dialog).toContainText(/Revision \d+ of webpair/);
    await expect(commit).toBeDisabled();
    await expect(dialog.locator("[data-warning]")).toHaveCount(0);
    await choose(Buffer.from(text.slice(0, 300)));
    await expect(dialog).toContainText("The file is not valid JSON");
    const ofNode = lab.host("bravo").addresses.public;
    await choose(Buffer.from(text.replace(webCluster.address, ofNode)));
    await expect(dialog.getByRole("alert")).toContainText(ofNode);
    await expect(commit).toBeDisabled();
    await seen(page, "import-refused");
  });

  await goBack(stand, webCluster, 1);
  const later = { name: "Later", resources: [{ name: "Later-Job", type: "ocf:pacemaker:Dummy" }] };
  await client.operate({ type: "group.create", clusterId, group: later });
  const fromNotepad = Buffer.from(`\uFEFF${text.replaceAll("\n", "\r\n")}`, "utf16le");

  await openIn("zh");
  await chooseCommand(page, "文件", /导入定义/);
  await choose(fromNotepad);
  await expect(dialog).toContainText("将被停止并删除：Later");
  await seen(page, "import-zh");

  await openIn("en");
  await chooseCommand(page, "File", /Import Definition/);
  await choose(fromNotepad);
  await expect(dialog).toContainText("New groups stay offline until you bring them online: Web");
  await expect(commit).toBeDisabled();
  await dialog.getByLabel("passwd of Job").fill("of-the-import");
  await seen(page, "import");
  expect(await resources()).not.toContain("Web-Server");
  await commit.click();
  await operationSucceeds(dialog);
  const after = await resources();
  expect(after).toContain(webCluster.address);
  expect(after).toContain(lab.powerSwitch.password);
  expect(after).toContain("of-the-import");
  expect(after).not.toContain("Later-Job");
  expect(await locate(stand, "alpha", "Web-Server")).toEqual([]);
  await client.operate({ type: "group.bring-online", clusterId, group: "Web" });
  expect(await locate(stand, "alpha", "Web-Server")).toHaveLength(1);
  // Later tests expect Web without it.
  await client.operate({ type: "resource.delete", clusterId, resource: job.name });
});
