import { existsSync } from "node:fs";
import { cp, mkdir, readdir, rename, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeAll, describe, expect, it } from "vitest";
import { releasedText } from "@/released/snapshot";
import { suiteReleasedConsole } from "@/server/backup/testing/back-up-and-restore";
import { consoleContents, databaseContents } from "@/server/backup/testing/released-console";
import { consoleIn, log, migrations } from "@/server/backup/testing/small-console";
import { upgradePostgres, withPostgres } from "@/server/backup/upgrade-postgres";
import { majorOf, nextDatabase } from "@/server/database/database-folders";
import { type PostgresPlace, preparePostgresPlace } from "@/server/database/postgres-place";
import { POSTGRES_MAJOR } from "@/server/database/postgres-programs";
import { claimDataDirectory } from "@/server/start/data-directory";
import { testFolder } from "@/server/start/testing/test-folders";
import { ConsoleUnderTest } from "@/server/testing/console-under-test";

const binariesOf = (major: number) => `/usr/lib/postgresql/${major}/bin`;
/** Of Debian's package postgresql, if it is installed. */
const earlier = [17, 16, 15].find((major) => existsSync(join(binariesOf(major), "postgres"))) ?? 0;

async function upgrade(dataDir: string, folder = migrations): Promise<void> {
  const release = await claimDataDirectory(dataDir);
  await upgradePostgres(consoleIn(dataDir), { migrations: folder, version: "test" }, log).finally(release);
}

it("a database of an earlier Postgres whose programs are missing is refused with what to install", async () => {
  const folder = await testFolder();
  await mkdir(join(folder, "postgres/db"), { recursive: true });
  await writeFile(join(folder, "postgres/db/PG_VERSION"), "10\n");
  await expect(upgrade(folder)).rejects.toThrow(
    "Nothing was changed. Install Debian's package postgresql-10",
  );
  expect(await readdir(join(folder, "postgres/db"))).toEqual(["PG_VERSION"]);
});

describe.runIf(earlier)("the released data in an earlier Postgres", { timeout: 120_000 }, () => {
  const released = suiteReleasedConsole();
  let place: PostgresPlace;
  let db: string;
  let before: Record<string, string>;
  beforeAll(async () => {
    place = { ...(await preparePostgresPlace(released.dataDir, log)), binaries: binariesOf(earlier) };
    db = join(place.home, "db");
    await rm(db, { recursive: true });
    before = await withPostgres(place, db, log, async (client) => {
      await client.query(releasedText("5fe097d", "database.sql"));
      return databaseContents(client);
    });
  }, 120_000);

  it("stays in its place if the last step of the migration fails", async () => {
    const broken = join(released.folder, "migrations");
    await cp(migrations, broken, { recursive: true });
    await mkdir(join(broken, "9999_broken"));
    await writeFile(join(broken, "9999_broken/migration.sql"), "SELECT 1 / 0");
    await expect(upgrade(released.dataDir, broken)).rejects.toThrow(
      "is unchanged: The migration 9999_broken failed",
    );
    expect(await withPostgres(place, db, log, databaseContents)).toEqual(before);
    expect(existsSync(nextDatabase(place.home))).toBe(false);
  });

  it("is migrated at the start, also after an interrupted attempt, and the old database is kept", async () => {
    await mkdir(nextDatabase(place.home));
    await writeFile(join(nextDatabase(place.home), "PG_VERSION"), `${POSTGRES_MAJOR}\n`);
    const tested = await ConsoleUnderTest.start({
      UNDERSTUDY_DATA: released.dataDir,
      UNDERSTUDY_HISTORY_DAYS: "36500",
    });
    await tested.stop();
    expect(await majorOf(db)).toBe(POSTGRES_MAJOR);
    const after = await consoleContents(released.dataDir);
    for (const table of ["AuditEntry", "Event"]) expect(after[table]).toBe(before[table] ?? "missing");
    const kept = (await readdir(place.home)).find((name) => name.startsWith(`db.postgres-${earlier}-`));
    expect(await withPostgres(place, join(place.home, `${kept}`), log, databaseContents)).toEqual(before);
  });

  it("is complete after a power cut between the two renames", async () => {
    const migrated = await consoleContents(released.dataDir);
    await rename(db, nextDatabase(place.home));
    expect(await consoleContents(released.dataDir)).toEqual(migrated);
  });
});
