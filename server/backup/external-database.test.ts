import { readdir } from "node:fs/promises";
import { join } from "node:path";
import pg from "pg";
import { describe, expect, it } from "vitest";
import { withPostgres } from "@/released/snapshot";
import { backUpTo, restoreFrom, suiteReleasedConsole } from "@/server/backup/testing/back-up-and-restore";
import { databaseContents } from "@/server/backup/testing/released-console";
import { consoleIn } from "@/server/backup/testing/small-console";
import { testFolder } from "@/server/start/testing/test-folders";

describe("a database that DATABASE_URL names", { timeout: 180_000 }, () => {
  const released = suiteReleasedConsole();

  it("is restored to if it is empty, by a user without special rights, and backed up again", async () => {
    const { folder, dataDir } = released;
    const [first, second] = [join(folder, "first"), join(folder, "second")];
    await backUpTo(first, dataDir);
    const stored = await withPostgres(dataDir, databaseContents);
    const server = await testFolder();
    await withPostgres(server, async (client) => {
      await client.query("CREATE ROLE console LOGIN");
      await client.query("CREATE DATABASE console OWNER console");
      const socket = encodeURIComponent(client.host);
      const databaseUrl = `postgresql://console@localhost/console?host=${socket}`;
      const target = { ...consoleIn(join(folder, "restored")), databaseUrl };
      await restoreFrom(first, target);
      expect(await readdir(target.dataDir)).not.toContain("postgres");
      const restored = new pg.Client({ connectionString: databaseUrl });
      await restored.connect();
      expect(await databaseContents(restored).finally(() => restored.end())).toEqual(stored);
      const again = restoreFrom(first, { ...target, dataDir: join(folder, "again") });
      await expect(again).rejects.toThrow(/database console contains tables already. Create an empty one/);
      await backUpTo(second, target);
    });
    const embedded = join(folder, "embedded");
    await restoreFrom(second, embedded);
    expect(await withPostgres(embedded, databaseContents)).toEqual(stored);
  });
});
