import { spawn } from "node:child_process";
import { readdir, rm, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import pg from "pg";
import { describe, expect, it } from "vitest";
import { withPostgres } from "@/released/snapshot";
import { backUpBeforeUpgrade, UPGRADE_BACKUPS } from "@/server/backup/backup-before-upgrade";
import { restoreFrom, suiteReleasedConsole } from "@/server/backup/testing/back-up-and-restore";
import { consoleContents, databaseContents } from "@/server/backup/testing/released-console";
import { consoleIn, log } from "@/server/backup/testing/small-console";
import { ConsoleUnderTest, eventually } from "@/server/testing/console-under-test";

describe("an upgrade of a released console", { timeout: 180_000 }, () => {
  const released = suiteReleasedConsole();
  const backups = async () => (await readdir(join(released.dataDir, UPGRADE_BACKUPS))).sort();

  it("does not begin if the backup before it cannot be written", async () => {
    const before = await consoleContents(released.dataDir);
    const inTheWay = join(released.dataDir, UPGRADE_BACKUPS);
    await writeFile(inTheWay, "");
    const started = ConsoleUnderTest.start({ UNDERSTUDY_DATA: released.dataDir });
    await expect(started).rejects.toThrow(/upgrade did not begin, because the backup before it failed/);
    await rm(inTheWay);
    expect(await consoleContents(released.dataDir)).toEqual(before);
  });

  it("leaves everything as it was if it is killed, during the backup and during the migration", async () => {
    await withPostgres(released.dataDir, async (client, { host }) => {
      const before = await databaseContents(client);
      const databaseUrl = `postgresql://understudy@localhost/postgres?host=${encodeURIComponent(`${host}`)}`;
      const killedAt = async (lock: string) => {
        const holder = new pg.Client({ connectionString: databaseUrl });
        await holder.connect();
        await holder.query(`BEGIN; LOCK TABLE "Cluster" IN ${lock} MODE`);
        const child = spawn(process.execPath, ["--import", "tsx", "server/start/main.ts"], {
          env: {
            PATH: process.env.PATH,
            NODE_ENV: "development" as const,
            UNDERSTUDY_DEV: "1",
            UNDERSTUDY_DATA: released.dataDir,
            DATABASE_URL: databaseUrl,
            UNDERSTUDY_PORT: "0",
            UNDERSTUDY_AGENT_PORT: "0",
            UNDERSTUDY_AGENT_BIND: "127.0.0.1",
          },
          stdio: "ignore",
        });
        const ended = new Promise((resolve) => child.once("close", resolve));
        try {
          const waits = () => client.query("SELECT 1 FROM pg_locks WHERE NOT granted");
          await eventually("it waits for the table", async () => (await waits()).rowCount, 60);
        } finally {
          child.kill("SIGKILL");
          await ended;
          await holder.end();
        }
        const others = () =>
          client.query("SELECT 1 FROM pg_stat_activity WHERE application_name LIKE 'understudy%'");
        await eventually("its connections end", async () => (await others()).rowCount === 0, 30);
        expect(await databaseContents(client)).toEqual(before);
      };
      await killedAt("ACCESS EXCLUSIVE");
      expect(await backups()).toEqual([expect.stringMatching(/\.partial$/)]);
      // Lets the backup read the table, but not the migration change it.
      await killedAt("ACCESS SHARE");
      expect(await backups()).toEqual([expect.stringMatching(/^before-.*Z$/)]);
    });
  });

  it("can be undone with the backup that the new version made before it", async () => {
    const before = await consoleContents(released.dataDir);
    const [earlier] = await backups();
    const tested = await ConsoleUnderTest.start({
      UNDERSTUDY_DATA: released.dataDir,
      UNDERSTUDY_HISTORY_DAYS: "36500",
    });
    const { upgrade } = tested.parts.database.prisma;
    const rows = await upgrade.findMany({ select: { version: true } }).finally(() => tested.stop());
    expect(rows).toEqual([{ version: "test" }]);
    const made = (await backups()).filter((name) => name !== earlier);
    expect(made).toEqual([expect.stringMatching(/^before-test-\d{8}T\d{9}Z$/)]);
    const file = join(released.dataDir, UPGRADE_BACKUPS, made[0] ?? "");
    expect((await stat(file)).mode & 0o777).toBe(0o600);
    const old = join(released.folder, "old");
    await restoreFrom(file, old);
    expect(await consoleContents(old)).toEqual(before);
  });

  it("makes no backup where nothing is migrated, and keeps the newest three", async () => {
    const before = await backups();
    const again = await ConsoleUnderTest.start({ UNDERSTUDY_DATA: released.dataDir });
    await again.stop();
    expect(await backups()).toEqual(before);
    for (const version of ["1", "2", "3"])
      await backUpBeforeUpgrade(consoleIn(released.dataDir), version, log);
    expect(await backups()).toEqual(["1", "2", "3"].map((each) => expect.stringMatching(`^before-${each}-`)));
  });
});
