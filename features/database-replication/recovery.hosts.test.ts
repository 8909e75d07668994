import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import type { Engine } from "@/features/database-replication/protocol";
import { Bench } from "@/features/database-replication/testing/bench";
import type { BenchNode } from "@/features/database-replication/testing/bench-node";
import { engines } from "@/features/database-replication/testing/database-scene";
import { whileFrozen } from "@/features/database-replication/testing/while-frozen";
import { sqlDialects } from "@/lab/stand/sql-dialects";
import { until } from "@/lab/stand/until";

vi.setConfig({ testTimeout: 600_000 });
const FIRST_RELEASE = "e8d23b35";
let bench: Bench;

/** Each test leaves the database protected for the next one. */
function withBench(engine: Engine, nodes = 2, revision?: string, setUp = () => bench.setUp()): void {
  beforeAll(async () => {
    bench = await Bench.open(engine, nodes, revision);
    await setUp();
  });
  afterAll(() => bench?.close());
}

async function restartAll(): Promise<void> {
  const { primary, standby } = bench.roles();
  await bench.restart(primary, standby);
  await bench.protected();
}

async function rebuild(node: BenchNode): Promise<void> {
  const since = Date.now();
  await bench.ask(node, "copy");
  await bench.until(async () => ((await bench.report(node)).rejoin?.at ?? 0) > since);
  await bench.protected();
}

const cut = (node: BenchNode, from: BenchNode) =>
  bench.sh(
    node,
    `nft 'add table ip cut; add chain ip cut in { type filter hook input priority 0; }
    add rule ip cut in ip saddr ${bench.addressOf(from)} drop'`,
  );
const heal = (node: BenchNode) => bench.sh(node, "nft delete table ip cut");

describe.each(engines)("either engine: %s", (engine) => {
  withBench(engine);

  it("replication uses TLS, and its account is refused without", async () => {
    const login = (tls: boolean) =>
      engine === "mariadb"
        ? `mariadb --defaults-file=/etc/mysql/understudy-replication.cnf -h 192.0.2.1 --ssl=${Number(tls)} -e 'do 0'`
        : `psql -wc select "host=192.0.2.1 user=understudy_replication dbname=postgres passfile=$etc/understudy.pgpass sslmode=${tls ? "require" : "disable"}"`;
    await bench.sh(bench.bravo, login(true));
    await expect(bench.sh(bench.bravo, login(false))).rejects.toThrow(/Access denied|rejects/);
  });

  it("a service that is enabled at boot later is named, and repaired", async () => {
    await bench.sh(bench.bravo, `systemctl enable ${engine}`);
    expect((await bench.round()).sentences).toContain("enabled at boot on bravo");
    await bench.repair();
    expect(await bench.round()).toMatchObject({ state: "protected", sentences: "" });
  });

  it("a last primary whose folder went back in time is not promoted, and force keeps the newer copy (L2, L4)", async () => {
    const { primary, standby } = bench.roles();
    await bench.stop(primary, standby);
    await bench.sh(primary, "cp -a $data /srv/snapshot");
    await bench.bringBack(primary, standby);
    await bench.write(50);
    // The last generation has no writes of its own.
    await restartAll();
    await bench.stop(primary, standby);
    await bench.sh(primary, "rm -r $data; mv /srv/snapshot $data");
    await bench.start(primary, standby);
    await bench.round();
    expect(await bench.round()).toMatchObject({
      state: "no-primary",
      sentences: expect.stringContaining(`${standby.name} has data that it lacks`),
    });
    await bench.ask(standby, "force");
    await bench.protected();
    expect(await bench.lostRows()).toBe(0);
  });

  it("a standby that does not start says why, and keeps its data", async () => {
    const { standby } = bench.roles();
    await bench.stop(standby);
    await bench.sh(
      standby,
      `echo '${engine === "mariadb" ? "[mysqld]\n" : ""}mistake = 1' >$etc/${engine === "mariadb" ? "zz.cnf" : "conf.d/zz.conf"}`,
    );
    await bench.start(standby);
    await bench.until(({ sentences }) => /mistake|does not start/.test(sentences));
    await bench.sh(standby, "find $etc -name 'zz.c*' -delete");
    await bench.protected();
    expect(await bench.rejoinOf(standby)).toBe("followed");
  });

  it("a standby that is stopped while it rejoins follows, and can be forced if the primary dies then", async () => {
    const { primary, standby } = bench.roles();
    await bench.restart(standby);
    await bench.restart(standby);
    await bench.protected();
    expect(await bench.rejoinOf(standby)).toBe("followed");
    await bench.restart(standby);
    await bench.crash(primary);
    await bench.ask(standby, "force");
    await bench.until(() => bench.primary);
    expect(await bench.lostRows()).toBe(0);
    await bench.bringBack(primary);
  });

  it("a password for the administrator stops neither monitor nor switch-over", async () => {
    if (engine === "mariadb")
      await bench.sql(bench.roles().primary, "alter user root@localhost identified by 'new'");
    else
      for (const node of bench.nodes)
        await bench.sh(node, "echo 'local all all scram-sha-256' >$etc/pg_hba.conf; reload");
    await bench.protected();
    await bench.switchTo(bench.roles().standby);
    await bench.protected();
    await bench.write(1);
  });

  it("a standby that returns with more than the restored primary has is set aside, not rewound (L4)", async () => {
    const { primary, standby } = bench.roles();
    await bench.sh(standby, "rm -rf $data.*");
    await bench.sh(primary, whileFrozen(engine, "cp -a $data /srv/snapshot"));
    await bench.write(50);
    await bench.stopStandby();
    await bench.crash(standby);
    await bench.stop(primary);
    await bench.sh(primary, "rm -r $data; mv /srv/snapshot $data");
    await bench.start(primary);
    await bench.until(() => bench.primary);
    await bench.bringBack(standby);
    expect((await bench.report(standby)).keptIn).toContain(".diverged-");
  });

  it("the deletion needs no login of the administrator, and leaves no file", async () => {
    await bench.stop(...bench.nodes);
    for (const node of bench.nodes) {
      await bench.ask(node, "release");
      expect(
        await bench.sh(
          node,
          "grep -rl understudy /etc/mysql /etc/postgresql || find /etc $data -name '*understudy*'",
        ),
      ).toBe("");
    }
  });
});

describe.runIf(engines.includes("postgresql"))("PostgreSQL alone", () => {
  withBench("postgresql");
  const limit = (node: BenchNode, value: number) =>
    bench.sh(node, `pg_conftool set max_connections ${value}`);

  it("a crashed synchronous primary is rewound, and an asynchronous one is set aside", async () => {
    await bench.expectToSurviveCrash();
    expect(await bench.rejoinOf(bench.alpha)).toBe("rewound");
    bench.mode = "asynchronous";
    await bench.protected();
    await cut(bench.alpha, bench.bravo);
    await bench.query("insert into orders values (1000000)");
    await bench.crash(bench.bravo);
    await heal(bench.alpha);
    bench.mode = "synchronous";
    await bench.until(() => bench.primary);
    await bench.bringBack(bench.bravo);
    expect((await bench.report(bench.bravo)).keptIn).toMatch(/\.diverged-/);
  });

  it("the log of a commit that did not wait for the standby outlasts the rewind (L4)", async () => {
    const { primary, standby } = bench.roles();
    await cut(standby, primary);
    await bench.sql(
      primary,
      "set synchronous_commit = local; create table lost as select 'unconfirmed-teapot' as item",
    );
    await bench.crash(primary);
    await heal(standby);
    await bench.until(() => bench.primary);
    await bench.bringBack(primary);
    const { rejoin, keptLogIn } = await bench.report(primary);
    expect(rejoin?.how).toBe("rewound");
    expect(await bench.sh(primary, `grep -l unconfirmed-teapot ${keptLogIn}/*`)).toMatch(/[0-9A-F]{24}/);
    expect(Number(await bench.sh(primary, `ls ${keptLogIn} | wc -l`))).toBeLessThanOrEqual(2);
  });

  it("a standby with another glibc withholds the promise", async () => {
    const { primary, standby } = bench.roles();
    const checks = "/usr/lib/ocf/lib/understudy/database_postgresql_checks.py";
    await bench.sql(primary, "create database sorted template template0 locale 'C.UTF-8'");
    await bench.sh(standby, `cp ${checks} /checks; sed -i 's/^GLIBC = .*/GLIBC = "glibc 2.17"/' ${checks}`);
    const { state } = await bench.until(({ sentences }) => sentences.includes("sorts text with glibc"));
    expect(state).not.toBe("protected");
    await bench.sh(standby, `cp /checks ${checks}`);
    await bench.protected();
  });

  it("max_connections that was raised on one node survives a switch-over and a failover (Patroni)", async () => {
    const { primary, standby } = bench.roles();
    const isReady = () => bench.until(({ copies }) => copies.some(({ canTakeOver }) => canTakeOver));
    await limit(standby, 200);
    await bench.restart(standby);
    await isReady();
    await bench.switchTo(standby);
    await isReady();
    await bench.write(5);
    await bench.crash(standby);
    await bench.until(() => bench.primary === primary);
    expect(await bench.lostRows()).toBe(0);
    await bench.boot(standby);
    await limit(standby, 100);
    await bench.bringBack(standby);
  });

  it("max_connections that was lowered on all nodes is in force after a restart (Patroni)", async () => {
    for (const node of bench.nodes) await limit(node, 50);
    await restartAll();
    expect(await bench.query("show max_connections")).toBe("50");
  });

  it("a later tablespace is named where its folder is missing, and survives new copies (Patroni)", async () => {
    const { primary, standby } = bench.roles();
    await bench.stopStandby();
    await bench.sh(
      primary,
      `install -d -o postgres /srv/fast; shop "create tablespace fast location '/srv/fast'" 'alter table orders set tablespace fast'`,
    );
    await bench.start(standby);
    await until("the reason", 90, async () =>
      (await bench.round().catch(() => bench.start(standby)))?.sentences.includes("/srv/fast"),
    );
    await bench.sh(standby, "install -d -o postgres /srv/fast /srv/fast/lost+found");
    await bench.protected();
    await rebuild(standby);
    await rebuild(standby);
    expect(
      await bench.sh(
        standby,
        "find /srv/fast -name 'PG_*' | wc -l; ls -d $data.previous/pg_tblspc/*/PG_* | wc -l",
      ),
    ).toBe("2\n1");
    await bench.expectToSurviveCrash();
  });

  it.each([
    ["nothing in it", ": >$data/postmaster.pid"],
    [
      "the number of another process",
      'setpriv --reuid postgres sleep 600 >/dev/null 2>&1 &\nsed -i "1s/.*/$!/" $data/postmaster.pid',
    ],
  ])("a lock file with %s does not prevent the start (Patroni)", async (_content, script) => {
    const { standby } = bench.roles();
    await bench.crash(standby);
    await bench.boot(standby);
    await bench.sh(standby, script);
    await bench.bringBack(standby);
    expect(await bench.rejoinOf(standby)).toBe("followed");
  });

  it("a standby whose WAL is gone takes a copy, and says why (Patroni)", async () => {
    const { primary, standby } = bench.roles();
    await bench.stopStandby();
    await bench.ask(primary, "release-log");
    await bench.sql(primary, "select pg_switch_wal(); checkpoint;\n".repeat(12));
    await bench.bringBack(standby);
    expect((await bench.report(standby)).copyReason).toContain("no longer has the WAL");
  });

  it("a session that began with synchronous_commit off withholds the promise until it ends", async () => {
    const { primary } = bench.roles();
    await bench.sql(primary, "alter role shop set synchronous_commit = off");
    const session = bench.query("select pg_sleep(55)").catch(String);
    await bench.until(async () =>
      (await bench.sql(primary, "select wait_event from pg_stat_activity")).includes("PgSleep"),
    );
    await bench.repair();
    expect(await bench.round()).toMatchObject({
      state: "alone",
      sentences: expect.stringContaining("still have it (1 in all)"),
    });
    await bench.repair();
    expect(await session).toContain("terminating connection");
    await bench.protected();
  });

  it("a repair does not give the standby a mistake of the primary's rules", async () => {
    const { primary, standby } = bench.roles();
    await bench.sh(primary, "echo mistake >>$etc/pg_hba.conf");
    await expect(bench.repair()).rejects.toThrow(/correct the primary's configuration first: .*pg_hba.conf/);
    expect(await bench.sh(standby, "cat $etc/pg_hba.conf")).not.toContain("mistake");
    await bench.sh(primary, "sed -i /^mistake/d $etc/pg_hba.conf");
  });

  it("a rules file that is a link gives postgres nothing that only root may read", async () => {
    const { standby } = bench.roles();
    await bench.sh(
      standby,
      "(umask 77; echo '# private' >/srv/private); mv $etc/pg_ident.conf /srv; ln -s /srv/private $etc/pg_ident.conf",
    );
    await bench.round();
    await expect(bench.sh(standby, "runuser -u postgres cat $etc/pg_ident.conf")).rejects.toThrow(
      "Permission denied",
    );
    await bench.sh(standby, "mv /srv/pg_ident.conf $etc");
  });

  it("an archive command that hangs does not hold a switch-over up (Patroni)", async () => {
    const { primary, standby } = bench.roles();
    await bench.sh(primary, `line 'archive_mode = on' "archive_command = 'sleep 9999'"`);
    await restartAll();
    await bench.sh(primary, "sed -i /^archive_mode/d $etc/postgresql.conf");
    await bench.write(1);
    let hasSwitched = false;
    await Promise.all([
      bench.switchTo(standby).then(() => {
        hasSwitched = true;
      }),
      until("the switch-over", 60, async () => hasSwitched),
    ]);
    await bench.protected();
    expect(await bench.lostRows()).toBe(0);
  });

  it("a slow shutdown gets the stop's timeout from the CIB, and ends before it (PAF)", async () => {
    const { standby } = bench.roles();
    const stopsAs = async (timeoutSeconds: number) => {
      const checkpointer = await bench.sql(
        standby,
        "select pid from pg_stat_activity where backend_type = 'checkpointer'",
      );
      await bench.sh(
        standby,
        `kill -STOP ${checkpointer}; (sleep 55; kill -CONT ${checkpointer}) >/dev/null 2>&1 &`,
      );
      await bench.act(standby, "stop", { CRM_meta_timeout: String(timeoutSeconds * 1000) });
      const state = await bench.sh(
        standby,
        "/usr/lib/postgresql/$version/bin/pg_controldata $data | grep state",
      );
      await bench.bringBack(standby);
      return state;
    };
    expect(await stopsAs(900)).toContain("shut down");
    expect(await stopsAs(40)).toContain("in archive recovery");
  });

  it("a last primary with another system identifier is not promoted (Patroni)", async () => {
    const { primary, standby } = bench.roles();
    await bench.stop(primary, standby);
    await bench.sh(
      primary,
      "rm -r $data; runuser -u postgres -- /usr/lib/postgresql/$version/bin/initdb --no-sync $data",
    );
    await bench.start(primary, standby);
    expect(await bench.round()).toMatchObject({
      state: "no-primary",
      sentences: expect.stringContaining("different system identifiers"),
    });
  });
});

describe.runIf(engines.includes("postgresql"))("a primary that archives its WAL", () => {
  withBench("postgresql", 2, undefined, async () => {
    await bench.sh(bench.alpha, `line 'archive_mode = on' "archive_command = 'true'"`);
    await bench.setUp();
  });

  it("gives a new copy to a standby that missed two promotions within one WAL file", async () => {
    const { primary, standby } = bench.roles();
    await bench.stopStandby();
    for (let promotions = 0; promotions < 2; promotions++) {
      await bench.write(5);
      await bench.crash(primary);
      await bench.start(primary);
      await bench.until(() => bench.primary);
    }
    await bench.bringBack(standby);
    expect((await bench.report(standby)).copyReason).toContain("no longer has the WAL");
    await bench.switchTo(standby);
    expect(await bench.lostRows()).toBe(0);
  });
});

describe.runIf(engines.includes("postgresql"))("a primary that is evicted", () => {
  withBench("postgresql");

  it("keeps only the administrator's replication slots (L5)", async () => {
    const { primary } = bench.roles();
    await bench.sql(primary, "select pg_create_physical_replication_slot('backup')");
    await bench.stop(primary);
    expect(await bench.sh(primary, "ls $data/pg_replslot")).toContain("understudy_");
    await bench.ask(primary, "retire");
    expect(await bench.sh(primary, "ls $data/pg_replslot")).toBe("backup");
  });
});

describe.runIf(engines.includes("postgresql"))("three nodes", () => {
  withBench("postgresql", 3, undefined, async () => {
    bench.mode = "asynchronous";
    await bench.setUp();
  });

  it("the standby that has received most is promoted (PAF)", async () => {
    await cut(bench.bravo, bench.alpha);
    await bench.write(20);
    await until(
      "the rows",
      30,
      async () => (await bench.sh(bench.charlie, "shop 'select count(*) from orders'")) === "20",
    );
    await bench.crash(bench.alpha);
    expect((await bench.protected()).primary).toBe("charlie");
    expect(await bench.lostRows()).toBe(0);
  });
});

describe.runIf(engines.includes("postgresql"))("several instances", () => {
  withBench("postgresql", 2, undefined, async () => {});

  it("the chosen one is replicated, with TLS although it had none, and the other keeps running", async () => {
    const version = await bench.sh(
      bench.alpha,
      `sed -i /^ssl/d $etc/postgresql.conf; { pg_renamecluster $version main library
      pg_createcluster --start --port 5433 $version main -- --no-sync; } >&2; echo $version`,
    );
    await expect(bench.inspect(`${version}/other`)).rejects.toThrow(/has no instance/);
    await bench.setUp(`${version}/library`);
    expect(await bench.sh(bench.alpha, "pg_lsclusters")).toMatch(/main +5433 online/);
    await bench.expectToSurviveCrash();
  });
});

describe.runIf(engines.includes("mariadb"))("MariaDB alone", () => {
  withBench("mariadb");

  async function holdBackupLock(node: BenchNode): Promise<void> {
    void node.exec(sqlDialects.mariadb.local, { input: "flush tables with read lock; do sleep(500)" });
    await until("the lock", 30, async () =>
      (await bench.sql(node, "show processlist")).includes("User sleep"),
    );
  }

  it("the lag is that of applied writes, the readers leave, and a backup's lock does not hold the promotion up", async () => {
    const { primary, standby } = bench.roles();
    await holdBackupLock(standby);
    await bench.write(20);
    await bench.until(({ sentences }) => /has not applied the last \d+ s/.test(sentences), 60);
    await bench.until(async () => (await standby.attribute("readable-mariadb")) === "no");
    await bench.crash(primary);
    await bench.until(() => bench.primary);
    expect(await bench.lostRows()).toBe(0);
    await bench.bringBack(primary);
  });

  it("an account that can write through the read-only address is named, and a repair takes that right", async () => {
    const { primary, standby } = bench.roles();
    const write = () =>
      bench.sh(
        standby,
        `mariadb -h 127.0.0.1 -u boss -plab -e "do 1; delete from shop.orders where id < 0" 2>&1 || true`,
      );
    await bench.sh(primary, `echo '<expression attribute="readable-mariadb"/>' >/run/bench/cib`);
    await bench.sql(
      primary,
      "grant all on *.* to boss identified by 'lab'; create role chief; grant all on *.* to chief",
    );
    const { state } = await bench.until(({ sentences }) => sentences.includes("can write on the standby"));
    expect(state).not.toBe("protected");
    expect(await write()).not.toContain("ERROR");
    await bench.repair();
    await bench.protected();
    expect(await write()).toContain("--read-only");
  });

  it("a forced promotion applies the relay log that a crash has left", async () => {
    const { primary, standby } = bench.roles();
    await bench.write(5);
    await holdBackupLock(standby);
    await bench.write(20);
    await bench.crash(primary);
    await bench.crash(standby);
    await bench.start(standby);
    await bench.ask(standby, "force");
    await bench.until(() => bench.primary);
    expect(await bench.lostRows()).toBe(0);
    await bench.bringBack(primary);
  });

  it("events run on the primary only, as their definer, and a disabled one stays disabled", async () => {
    await bench.sql(bench.roles().primary, "set global event_scheduler = on");
    await bench.query(`create table ticks (node text);
      create event tick on schedule every 1 second do insert into ticks values (@@hostname);
      create event paused on schedule every 1 second disable do delete from orders`);
    for (const _turn of [1, 2]) {
      const { primary, standby } = bench.roles();
      await bench.round();
      await bench.round();
      await bench.switchTo(standby);
      await bench.protected();
      await bench.query("delete from ticks");
      await bench.until(
        async () => (await bench.query("select distinct node from ticks")) === standby.name,
        30,
      );
      expect(await bench.sql(standby, "select name, status, definer from mysql.event order by 1")).toBe(
        "paused\tDISABLED\tshop@%\ntick\tENABLED\tshop@%",
      );
      expect(await bench.rejoinOf(primary)).toBe("followed");
    }
    await bench.query("drop event tick");
  });

  it("more tables than Pacemaker may open files are copied", async () => {
    const { primary, standby } = bench.roles();
    const tables = Array.from({ length: 1100 }, (_, at) => `create table many.t${at} (id int);`);
    await bench.sql(primary, `set sql_log_bin = 0; create database many; ${tables.join("")}`);
    await rebuild(standby);
    expect(await bench.sh(standby, "ls $data/many/*.ibd | wc -l")).toBe("1100");
    await bench.sql(primary, "drop database many");
    await bench.protected();
  });

  it("rows that a filter kept from the standby bar it until it has a new copy", async () => {
    const { primary, standby } = bench.roles();
    const restart = async () => {
      await bench.restart(primary, standby);
      return bench.until(({ sentences }) => sentences.includes("may lack rows"));
    };
    await bench.sh(primary, "line 'binlog_ignore_db = shop'");
    await restart();
    await bench.write(5);
    await bench.repair();
    expect((await restart()).copies.some(({ canTakeOver }) => canTakeOver)).toBe(false);
    await bench.repair();
    await bench.protected();
    await bench.expectToSurviveCrash();
  });
});

describe.each(engines)("set up by the first release: %s", (engine) => {
  withBench(engine, 2, FIRST_RELEASE);

  it("it keeps its standby while one node is updated, copies, and fails over in both directions", async () => {
    await bench.installAgent(bench.bravo);
    expect((await bench.round()).copies[1]?.canTakeOver).toBe(true);
    await rebuild(bench.bravo);
    await bench.expectToSurviveCrash();
    await bench.expectToSurviveCrash();
  });

  it("after the update it gains the agent's account without a restart, and TLS with a repair", async () => {
    await bench.installAgent(bench.alpha);
    await bench.protected();
    const accounts = engine === "mariadb" ? "select user from mysql.user" : "select rolname from pg_roles";
    expect(await bench.sql(bench.alpha, accounts)).toContain("understudy_agent");
    await bench.repair();
    await bench.protected();
    await bench.expectToSurviveCrash();
    const { primary, standby } = bench.roles();
    if (engine === "mariadb")
      expect(await bench.sh(standby, "mariadb -Ee 'show slave status'")).toContain("SSL_Allowed: Yes");
    else
      expect(
        await bench.sql(primary, "select ssl from pg_stat_ssl join pg_stat_replication using (pid)"),
      ).toBe("t");
  });
});

describe.runIf(engines.includes("mariadb"))(
  "MariaDB of the first release, with its own name for the log",
  () => {
    withBench("mariadb", 2, FIRST_RELEASE, async () => {
      for (const node of bench.nodes) await bench.sh(node, "line 'log_bin = site-bin'");
      await bench.setUp();
    });

    it("stays protected after the update, and a repair keeps the name", async () => {
      for (const node of bench.nodes) await bench.installAgent(node);
      await bench.protected();
      await bench.repair();
      expect(await bench.sh(bench.alpha, "cat $etc/zz-local.cnf")).toMatch(/^log_bin = site-bin/m);
    });
  },
);

describe.runIf(engines.includes("postgresql"))("a set-up that is not to admit clients", () => {
  withBench("postgresql", 2, undefined, async () => {
    bench.admitsClients = false;
    await bench.setUp();
  });

  it("leaves their subnet closed", async () => {
    await expect(bench.query("select")).rejects.toThrow(/no pg_hba.conf entry/);
  });
});

describe.each(engines)("a large copy: %s", (engine) => {
  withBench(engine);

  /** The highest peak of the processes that move the data, on either node. */
  async function peakMiB(megabytes: number): Promise<number> {
    const rows =
      engine === "mariadb" ? `seq_1_to_${megabytes * 1000}` : `generate_series(1, ${megabytes * 1000}) seq`;
    await bench.stopStandby();
    await bench.sh(
      bench.alpha,
      `shop 'drop table if exists bulk' "create table bulk as select repeat(md5(concat(seq)), 30) t from ${rows}"`,
    );
    await bench.sh(bench.bravo, "rm -rf $data $data.*");
    const watching = bench.nodes.map((node) =>
      bench.sh(
        node,
        `touch /run/watching; while [ -e /run/watching ]; do sleep 0.1
        for pid in $(pgrep -f 'database (rejoin|send-copy)|pg_basebackup|mariadb-backup|mbstream'); do grep -s VmHWM /proc/$pid/status || true; done; done`,
      ),
    );
    await bench.bringBack(bench.bravo);
    for (const node of bench.nodes) await bench.sh(node, "rm /run/watching");
    expect(await bench.sh(bench.bravo, "shop 'select count(*) from bulk'")).toBe(String(megabytes * 1000));
    return Math.max(...((await Promise.all(watching)).join().match(/\d+/g) ?? []).map(Number)) / 1024;
  }

  it("memory does not grow with the data (L6)", async () => {
    const [usual, tenfold] = [await peakMiB(50), await peakMiB(500)];
    console.log(`${engine}: peak ${usual.toFixed(0)} MiB with 50 MB, ${tenfold.toFixed(0)} MiB with 500 MB`);
    expect(usual).toBeGreaterThan(5);
    expect(tenfold).toBeLessThan(usual * 1.5);
  });
});
