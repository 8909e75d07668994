import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { Lab, LabHost } from "@/lab/lab";
import { openLab } from "@/lab/open-lab";
import { command } from "@/lab/run-command";
import {
  buildPackage,
  copyToHost,
  hasProgram,
  installPackage,
  reachConsole,
  SERVICE_DATA,
  SERVICE_HOME,
} from "@/lab/stand/installed-console";
import { until } from "@/lab/stand/until";
import { withPostgres } from "@/released/snapshot";
import { releasedConsole } from "@/server/backup/testing/released-console";
import { PASSWORD } from "@/server/testing/console-under-test";

const PROGRAM = "/usr/lib/understudy/console";
const slow = { timeoutMs: 200_000 };

/** Holds an upgrade after its first migration while /run/hold exists, which is until the next boot. */
const holdMigration = `
  CREATE FUNCTION hold() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    WHILE (pg_stat_file('/run/hold', true)).size IS NOT NULL LOOP PERFORM pg_sleep(0.1); END LOOP;
    RETURN NEW;
  END $$;
  CREATE TRIGGER hold AFTER INSERT ON "_prisma_migrations" FOR EACH ROW EXECUTE FUNCTION hold()`;

/** The command line of a client that runs SQL in the service's database. */
const sql = (query: string) => [
  ...[`${PROGRAM}/runtime/bin/node`, "--eval"],
  `const client = new (require("${PROGRAM}/node_modules/pg").Client)({ host: "${SERVICE_DATA}/postgres/socket", user: "understudy", database: "postgres" });
   client.connect().then(() => client.query(process.argv[1])).then(() => client.end())`,
  query,
];

/**
 * All processes of the host end at once, but the page cache stays. A host with its own kernel would lose that too, but User
 * Mode Linux 7.2 panics in `current_mm_sync` under the console.
 */
describe.runIf(await hasProgram("micromamba"))("the package with released data", { timeout: 500_000 }, () => {
  let lab: Lab;
  let host: LabHost;
  let auditEntries: number;
  const session = (doing: string) =>
    until(`a database session with ${doing}`, 180, () =>
      host.run(["pgrep", "--full", `^postgres: .* ${doing}`]),
    );
  const cutPower = async () => {
    await host.crash();
    await host.start();
    await host.booted();
  };
  const expectAllData = async () => {
    const client = await reachConsole(host.addresses.public);
    await client.signIn("admin", PASSWORD);
    const { servers, clusters } = await client.state();
    expect([Object.keys(servers).length, Object.keys(clusters).length]).toEqual([3, 1]);
    const { breach, entries } = await client.call("verifyAudit");
    expect(breach).toBeNull();
    // Each sign-in adds one.
    expect(entries).toBeGreaterThan(auditEntries);
    auditEntries = entries;
  };

  beforeAll(async () => {
    const file = await buildPackage();
    lab = await openLab({ name: `power-${process.pid}`, servers: 1, clusterPackages: false });
    host = lab.host("alpha");
    const released = await releasedConsole();
    auditEntries = await withPostgres(released.dataDir, async (client) => {
      await client.query(holdMigration);
      return Number((await client.query('SELECT count(*) FROM "AuditEntry"')).rows[0].count);
    });
    const archive = join(released.folder, "data.tar");
    await command(["tar", "--create", `--file=${archive}`, `--directory=${released.dataDir}`, "."]);
    await copyToHost(lab, archive, host, "/var/tmp/data.tar").finally(released.remove);
    // systemd gives the directory to the service's user.
    await host.run(["mkdir", "--parents", SERVICE_DATA]);
    await host.run(["tar", "--extract", "--file=/var/tmp/data.tar", `--directory=${SERVICE_DATA}`], slow);
    await host.run(["touch", "/run/hold"]);
    await installPackage(lab, host, file);
  });
  afterAll(() => lab?.down());

  it("finishes its upgrade after a power cut during the migration", async () => {
    await session("INSERT");
    // The uncommitted half reaches the disk.
    await host.run(sql("CHECKPOINT"), slow);
    await cutPower();
    await expectAllData();
  });

  it("leaves no half file after a power cut during a backup", async () => {
    await host.run([
      "systemd-run",
      ...sql("BEGIN; LOCK TABLE \"Upgrade\"; DO 'BEGIN PERFORM pg_sleep(300); END'"),
    ]);
    await session("DO");
    await host.run(["systemd-run", "understudy", "backup", `${SERVICE_HOME}/saved`]);
    await session("COPY waiting");
    await cutPower();
    await expectAllData();
    expect((await host.exec(["test", "-e", `${SERVICE_HOME}/saved`])).code).toBe(1);
  });

  it("restores a backup that was finished immediately before a power cut", async () => {
    await host.run(["understudy", "backup", `${SERVICE_HOME}/saved`], slow);
    await cutPower();
    await host.run(["systemctl", "stop", "understudy"], slow);
    await host.run(["understudy", "restore", `${SERVICE_HOME}/saved`, "--replace"], slow);
    await host.run(["systemctl", "start", "understudy"]);
    await expectAllData();
  });
});
