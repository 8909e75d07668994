import { chmod, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "@playwright/test";
import { loadPage } from "@/e2e/load-page";
import { seen } from "@/e2e/seen";
import { submitSignIn } from "@/e2e/stand";
import { command } from "@/lab/run-command";
import { ConsoleProcess } from "@/lab/stand/console-process";

test("a console whose disk is full says so on every page, until there is space again", async ({ page }) => {
  const disk = await mkdtemp(join(tmpdir(), "understudy-full-disk-"));
  await command(["mount", "-t", "tmpfs", "-o", "size=250m,mode=0755", "tmpfs", disk]);
  await chmod(disk, 0o755);
  let server: ConsoleProcess | undefined;
  try {
    server = await ConsoleProcess.start({ dataDir: join(disk, "data"), address: "127.0.0.1" });
    await loadPage(page, server.url);
    await submitSignIn(page, "admin", server.password);
    await expect(page.getByRole("menubar")).toBeVisible({ timeout: 30_000 });
    const told = page.getByText("The disk with the console's data is full.");
    await expect(told).toHaveCount(0);

    const filler = join(disk, "filler");
    const free = Number((await command(["df", "--output=avail", "-B1", disk])).split("\n")[1]);
    await writeFile(filler, Buffer.alloc(free - 32 * 1024 * 1024));
    await expect(told).toBeVisible();
    await seen(page, "full-disk");
    await page.getByRole("button", { name: "Language: 中文" }).click();
    await expect(page.getByText("存放控制台数据的磁盘已满。")).toBeVisible();

    await rm(filler);
    await expect(page.getByText("存放控制台数据的磁盘已满。")).toHaveCount(0);
  } finally {
    await server?.stop();
    // The log file of the console is still open.
    await command(["umount", "--lazy", disk]);
    await rm(disk, { recursive: true });
  }
});
