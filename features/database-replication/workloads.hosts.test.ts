import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { Bench } from "@/features/database-replication/testing/bench";
import type { BenchNode } from "@/features/database-replication/testing/bench-node";
import { engines } from "@/features/database-replication/testing/database-scene";
import { until } from "@/lab/stand/until";

vi.setConfig({ testTimeout: 600_000 });
let bench: Bench;

const inBackground = (node: BenchNode, script: string) => bench.sh(node, `(${script}) >/dev/null 2>&1 &`);

describe.runIf(engines.includes("postgresql"))("PostgreSQL", () => {
  beforeAll(async () => {
    bench = await Bench.open("postgresql");
    for (const node of bench.nodes) await bench.sh(node, "line 'max_connections = 12'");
    await bench.setUp();
  });
  afterAll(() => bench?.close());

  const hasSession = (node: BenchNode, condition: string) =>
    until("the session", 30, () => bench.sql(node, `select pid from pg_stat_activity where ${condition}`));

  it("a primary without a free connection keeps running, and promises nothing (PAF)", async () => {
    const { primary } = bench.roles();
    await inBackground(
      primary,
      "while [ ! -e /run/enough ]; do sql 'select pg_sleep(500)' & sleep 0.2; done",
    );
    await bench.until(
      ({ sentences, copies }) =>
        sentences.includes("too many clients") && !copies.some(({ canTakeOver }) => canTakeOver),
    );
    const isFull =
      "from database_postgresql_processes import is_full; print(is_full('/run/postgresql/.s.PGSQL.5432'))";
    expect(
      await bench.sh(primary, `cd /usr/lib/ocf/lib/understudy; python3 -c "${isFull}"`),
      "in any language",
    ).toBe("True");
    await bench.sh(primary, "touch /run/enough; pkill -f '^postgres: .* postgres postgres .*SELECT'");
    expect((await bench.protected()).primary).toBe(primary.name);
  });

  it("a stop ends a backend that has outlived its postmaster (Patroni, PAF)", async () => {
    const { standby } = bench.roles();
    await inBackground(standby, "sql 'do $$ begin loop end loop; end $$'");
    await hasSession(standby, "query like 'do %'");
    await bench.sh(standby, "kill -KILL $(head -1 $data/postmaster.pid)");
    await bench.stop(standby);
    expect(await bench.servers(standby)).toBe("");
    await bench.bringBack(standby);
  });

  it("a reader on the standby does not hold the promotion up (Patroni)", async () => {
    const { standby } = bench.roles();
    await inBackground(
      standby,
      "system 'max_standby_streaming_delay = -1'; shop begin 'table orders' 'select pg_sleep(500)'",
    );
    await hasSession(standby, "wait_event = 'PgSleep'");
    await bench.query("alter table orders rename to old; alter table old rename to orders");
    await bench.expectToSurviveCrash();
  });

  it("a standby whose slots are all taken by other tools is promoted (Patroni)", async () => {
    const { primary, standby } = bench.roles();
    await bench.sql(
      standby,
      "select pg_create_physical_replication_slot('backup' || n) from generate_series(1, 10) n",
    );
    await bench.crash(primary);
    await bench.until(() => bench.primary === standby);
    await bench.start(primary);
    await bench.until(({ sentences }) => sentences.includes("all replication slots are in use"));
    await bench.sql(standby, "select pg_drop_replication_slot(slot_name) from pg_replication_slots");
    await bench.protected();
  });

  it("both nodes return from a power cut during a transaction with many savepoints", async () => {
    const { primary, standby } = bench.roles();
    const savepoints = "savepoint s; insert into batch values (1);".repeat(200);
    await inBackground(
      primary,
      `shop begin 'create table batch (n int); ${savepoints}' 'select pg_sleep(500)'`,
    );
    await hasSession(primary, "wait_event = 'PgSleep'");
    await bench.sql(primary, "checkpoint");
    await bench.write(5);
    await bench.until(({ copies }) => copies.some(({ lagBytes }) => lagBytes === 0));
    await bench.sql(standby, "checkpoint");
    for (const node of [primary, standby]) await bench.crash(node);
    await bench.start(primary, standby);
    expect((await bench.report(standby)).error).toContain("until it gets more WAL");
    await bench.protected();
    expect([await bench.lostRows(), await bench.rejoinOf(standby)]).toEqual([0, "followed"]);
  });

  it("the deletion waits for a crash recovery, also with hot_standby off", async () => {
    const { primary } = bench.roles();
    await bench.sh(
      primary,
      "line 'hot_standby = off'; shop 'create table bulk as select generate_series(1, 1000000)'",
    );
    await bench.crash(primary);
    await bench.boot(primary);
    await bench.ask(primary, "release");
    await bench.sh(primary, "pg_ctlcluster --skip-systemctl-redirect $version main start");
    expect(await bench.sql(primary, "select rolname from pg_roles")).not.toContain("understudy");
  });
});

describe.runIf(engines.includes("mariadb"))("MariaDB", () => {
  beforeAll(async () => {
    bench = await Bench.open("mariadb");
    await bench.setUp();
  });
  afterAll(() => bench?.close());

  it("a monitor waits for the one connection that is reserved for administrators", async () => {
    const { primary } = bench.roles();
    for (const node of bench.nodes) await bench.sql(node, "set global max_connections = 10");
    await inBackground(primary, "for n in $(seq 20); do sql 'do sleep(8)' & sleep 0.1; done");
    await expect
      .poll(() => bench.sql(primary, "do 0").catch(String), { timeout: 30_000 })
      .toContain("Too many connections");
    expect((await bench.protected()).primary).toBe(primary.name);
  });
});
