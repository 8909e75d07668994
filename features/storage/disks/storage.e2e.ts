import { z } from "zod";
import { sizeText } from "@/components/ui/size-text";
import { chooseCommand } from "@/e2e/menus";
import { operationSucceeds } from "@/e2e/operation-succeeds";
import { seen } from "@/e2e/seen";
import { expect, test } from "@/e2e/stand";

const COLUMNS = "NAME,PATH,SIZE,TYPE,MOUNTPOINT";
const listedSchema = z.object({
  blockdevices: z.array(
    z.object({
      name: z.string(),
      path: z.string(),
      size: z.coerce.number(),
      type: z.string(),
      mountpoint: z.string().nullable(),
    }),
  ),
});

test("the page has every disk that lsblk has on the nodes", async ({ signedIn: page, stand, webCluster }) => {
  const address = `${webCluster.url}/storage`;
  const filter = page.locator("main").getByRole("textbox", { name: "Filter" });
  const row = (key: string) => page.locator(`main [data-row~="${key}"]`);

  await test.step("it is reached from the tree and from the View menu", async () => {
    await page.goto(webCluster.url);
    await page.getByRole("treeitem", { name: "Storage", exact: true }).click();
    await expect(page).toHaveURL(address);
    await page.goto(`${webCluster.url}/nodes/alpha`);
    await chooseCommand(page, "View", "Storage");
    await expect(page).toHaveURL(address);
    await expect(page.getByRole("heading", { name: "Storage of webpair" })).toBeVisible();
    await expect(page.getByText(/^No application keeps its data/)).toBeVisible();
    await page.getByRole("tab", { name: "Devices" }).click();
    await expect(page).toHaveURL(`${address}/devices`);
  });

  await test.step("names, sizes and mount points are those of lsblk on each node", async () => {
    for (const node of ["alpha", "bravo"]) {
      const said = await stand.lab
        .host(node)
        .run(["lsblk", "--json", "--bytes", "--list", "--output", COLUMNS]);
      const disks = listedSchema
        .parse(JSON.parse(said))
        .blockdevices.filter(({ size, type }) => size > 0 && type !== "rom");
      expect(disks.length).toBeGreaterThan(0);
      for (const { name, path, size, mountpoint } of disks) {
        // Rows that are scrolled away are not in the document.
        await filter.fill(name);
        await expect(row(`${node}:${path}`)).toContainText(sizeText(size, "en"));
        if (mountpoint) await expect(row(`${node}:${path}`)).toContainText(mountpoint);
      }
    }
    await filter.fill("");
    await seen(page, "storage");
  });

  await test.step("every node searches for new disks", async () => {
    await chooseCommand(page, "Action", "Rescan Disks…");
    const dialog = page.getByRole("dialog");
    await dialog.getByRole("button", { name: "Rescan", exact: true }).click();
    await operationSucceeds(dialog);
    for (const node of ["alpha", "bravo"]) await expect(dialog).toContainText(`Search for disks on ${node}`);
    await seen(page, "rescan-disks");
    await page.keyboard.press("Escape");
  });

  await test.step("in Chinese, and on a phone", async () => {
    await page.goto(`${address}/devices`);
    await page.getByRole("button", { name: "中文" }).click();
    const first = page.locator("main [data-row]").first();
    await expect(first).toContainText("磁盘");
    await seen(page, "storage-zh");
    await page.setViewportSize({ width: 390, height: 844 });
    await expect(first).toContainText("alpha");
    await seen(page, "storage-phone");
    await page.setViewportSize({ width: 1280, height: 800 });
    await page
      .getByRole("button", { name: /English|EN/ })
      .first()
      .click();
  });
});
