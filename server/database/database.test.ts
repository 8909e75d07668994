import { type ChildProcess, spawn } from "node:child_process";
import { cp, mkdir, readdir, readlink, rm, stat, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import pg from "pg";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { type Database, openDatabase } from "@/server/database/database";
import { EmbeddedPostgres } from "@/server/database/embedded-postgres";
import { migrate } from "@/server/database/migrations";
import { SlowGrowingPool } from "@/server/database/slow-growing-pool";
import { createLog } from "@/server/log";
import { suiteFolder, testFolder } from "@/server/start/testing/test-folders";
import { eventually } from "@/server/testing/console-under-test";
import { describeSchema, schemaSql } from "@/server/testing/expected-schema";

const log = createLog("silent");
const migrations = "prisma/migrations";

const connectionIn = (dataDir: string) => ({
  host: join(dataDir, "postgres/socket"),
  user: "understudy",
  database: "postgres",
});

/** A copy of the migrations that a test may change. */
async function copyOfMigrations(): Promise<string> {
  const copy = await testFolder();
  await cp(migrations, copy, { recursive: true });
  return copy;
}

describe("the database", () => {
  const dataDir = suiteFolder();
  const connection = connectionIn(dataDir);
  const host = encodeURIComponent(connection.host);
  let database: Database;
  beforeAll(async () => {
    database = await openDatabase({ dataDir, databaseUrl: null }, migrations, log);
  }, 60_000);
  afterAll(() => database?.close());

  /** A client for the rest of the test. */
  async function clientOf(name = connection.database): Promise<pg.Client> {
    const client = new pg.Client({ ...connection, database: name });
    await client.connect();
    onTestFinished(() => client.end());
    return client;
  }
  const query = async (sql: string) => (await clientOf()).query(sql);
  const migrateWith = async (folder: string) => migrate(await clientOf(), folder, log);

  it("shares one connection between short queries, and opens another while it stays busy", async () => {
    const pool = new SlowGrowingPool(connection);
    onTestFinished(() => pool.end());
    vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
    await Promise.all([1, 2, 3].map(() => pool.query("SELECT 1"))).finally(vi.useRealTimers);
    expect(pool.totalCount).toBe(1);
    const busy = await pool.connect();
    await pool.query("SELECT 1").finally(() => busy.release());
    expect(pool.totalCount).toBe(2);
  });

  it("is migrated to exactly what prisma/schema.prisma says", async () => {
    const sql = await schemaSql(connection);
    await query("CREATE DATABASE expected");
    const expected = await clientOf("expected");
    await expected.query(sql);
    const described = await describeSchema(expected);
    expect(described.length).toBeGreaterThan(100);
    expect(await describeSchema(await clientOf())).toEqual(described);
  });

  it("of a later major version of Postgres is refused at once, and stays as it is", async () => {
    const other = await testFolder();
    const version = join(other, "postgres/db/PG_VERSION");
    await mkdir(dirname(version), { recursive: true });
    await writeFile(version, "99\n");
    const opened = openDatabase({ dataDir: other, databaseUrl: null }, migrations, log);
    await expect(opened).rejects.toThrow(/made by Postgres 99, and this console runs Postgres 18/);
    expect(await readdir(dirname(version))).toEqual(["PG_VERSION"]);
  });

  it("uses the database that DATABASE_URL names, and starts none of its own", async () => {
    await query("CREATE DATABASE elsewhere");
    const databaseUrl = `postgresql://understudy@localhost/elsewhere?host=${host}`;
    const named = await openDatabase({ dataDir: join(dataDir, "unused"), databaseUrl }, migrations, log);
    try {
      expect(named.state).toBe("up");
      expect(named.postgresPid).toBeUndefined();
      expect(await named.prisma.cluster.count()).toBe(0);
    } finally {
      await named.close();
    }
    await expect(stat(join(dataDir, "unused"))).rejects.toThrow(/ENOENT/);
  });

  it("applies nothing the second time, also when two start at once", async () => {
    const both = await Promise.all([1, 2].map(() => migrateWith(migrations)));
    expect(both).toEqual([[], []]);
  });

  it("makes everyone who could sign in before there were roles an owner", async () => {
    const earlier = await copyOfMigrations();
    const people = "20261127040000_people";
    for (const name of await readdir(earlier))
      if (/^\d/.test(name) && name >= people) await rm(join(earlier, name), { recursive: true });
    await query("CREATE DATABASE earlier");
    const client = await clientOf("earlier");
    await migrate(client, earlier, log);
    const user = (id: string) =>
      client.query(
        `INSERT INTO "User" ("id", "name", "email", "updatedAt") VALUES ('${id}', '${id}', '${id}@x', now())`,
      );
    await user("before");
    expect(await migrate(client, migrations, log)).toContain(people);
    await user("after");
    const { rows } = await client.query(`SELECT "id", "role", "disabledAt" FROM "User" ORDER BY "id" DESC`);
    expect(rows).toEqual([
      { id: "before", role: "owner", disabledAt: null },
      { id: "after", role: null, disabledAt: null },
    ]);
  });

  it("says at once what is wrong with DATABASE_URL, where waiting cannot help", async () => {
    const opened = (user: string, name: string) =>
      openDatabase(
        { dataDir, databaseUrl: `postgresql://${user}:secret@localhost/${name}?host=${host}` },
        migrations,
        log,
      );
    await expect(opened("understudy", "nowhere")).rejects.toThrow(/has no database nowhere/);
    await expect(opened("nobody", "postgres")).rejects.toThrow(
      /does not accept the user name or the password/,
    );
    await expect(opened("nobody", "postgres")).rejects.not.toThrow(/secret/);
  });

  it("refuses a database that a newer version has used, and names that version", async () => {
    const older = await copyOfMigrations();
    const newest =
      (await readdir(older))
        .filter((name) => /^\d/.test(name))
        .sort()
        .at(-1) ?? "";
    await rm(join(older, newest), { recursive: true });
    await query(`INSERT INTO "Upgrade" ("version") VALUES ('7.1.0')`);
    const refused = migrateWith(older);
    await expect(refused).rejects.toThrow(
      `A newer Understudy has used this data, so it needs version 7.1.0 or later, with the migration ${newest}; nothing was changed.`,
    );
  });

  it("refuses a migration that was changed after it was applied", async () => {
    const changed = await copyOfMigrations();
    await writeFile(join(changed, "20261123000000_initial/migration.sql"), "SELECT 1");
    await expect(migrateWith(changed)).rejects.toThrow(/was changed after/);
  });

  it("leaves nothing of a migration that fails midway, nor of those before it", async () => {
    const broken = await copyOfMigrations();
    await mkdir(join(broken, "20991230000000_good"));
    await writeFile(join(broken, "20991230000000_good/migration.sql"), 'CREATE TABLE "Whole" ();');
    await mkdir(join(broken, "20991231000000_broken"));
    await writeFile(
      join(broken, "20991231000000_broken/migration.sql"),
      'CREATE TABLE "Half" (); SELECT nonsense;',
    );
    await expect(migrateWith(broken)).rejects.toThrow(/failed and left nothing/);
    const { rows } = await query(`SELECT to_regclass('"Half"') AS half, to_regclass('"Whole"') AS whole`);
    expect(rows).toEqual([{ half: null, whole: null }]);
  });

  it("says it is down when Postgres is killed, and comes back by itself", async () => {
    const states: string[] = [];
    database.onState((state) => states.push(state));
    const killed = database.postgresPid;
    process.kill(killed ?? 0, "SIGKILL");
    await eventually("down", () => states.includes("down"));
    expect(() => database.require()).toThrow(/database does not answer/);
    await eventually("up", () => database.state === "up", 20);
    expect(await database.prisma.server.count()).toBe(0);
    expect(database.postgresPid).not.toBe(killed);
  }, 40_000);
});

describe("the Postgres of a console that was killed", () => {
  it("is ended by the next console on the same data, which then starts its own", async () => {
    const dataDir = await testFolder();
    const program = `
      const { EmbeddedPostgres } = await import("./server/database/embedded-postgres.ts");
      const { createLog } = await import("./server/log.ts");
      const started = await EmbeddedPostgres.start(${JSON.stringify(dataDir)}, createLog("silent"));
      console.log(started.pid);
      setInterval(() => {}, 1000);`;
    const child: ChildProcess = spawn(
      process.execPath,
      ["--import", "tsx", "--input-type=module", "--eval", program],
      { stdio: ["ignore", "pipe", "inherit"] },
    );
    let said = "";
    child.stdout?.on("data", (chunk) => {
      said += chunk;
    });
    const orphan = Number(await eventually("its Postgres", () => /\d+/.exec(said)?.[0], 30));
    const answers = async () => {
      const client = new pg.Client(connectionIn(dataDir));
      try {
        await client.connect();
        return true;
      } catch {
        return false;
      } finally {
        await client.end().catch(() => undefined);
      }
    };
    await eventually("an answer", answers, 20);
    child.kill("SIGKILL");
    expect(() => process.kill(orphan, 0)).not.toThrow();

    const next = await EmbeddedPostgres.start(dataDir, log);
    await eventually("an answer of the next", answers, 20);
    expect(next.pid).not.toBe(orphan);
    // Gone, or a zombie that nobody has collected yet: then it has no working directory any more.
    await expect(readlink(`/proc/${orphan}/cwd`)).rejects.toThrow();
    await next.stop();
  }, 60_000);
});
