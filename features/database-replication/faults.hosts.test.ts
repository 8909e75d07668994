import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { Bench } from "@/features/database-replication/testing/bench";
import type { BenchNode } from "@/features/database-replication/testing/bench-node";
import { engines } from "@/features/database-replication/testing/database-scene";
import { whileFrozen } from "@/features/database-replication/testing/while-frozen";
import { until } from "@/lab/stand/until";

vi.setConfig({ testTimeout: 600_000 });
let bench: Bench;

const shows = (sentence: RegExp, seconds = 20) =>
  bench.until(({ sentences }) => sentence.test(sentences), seconds);

/** Runs the script after the test, and waits until the database is protected again. */
function afterwards(node: BenchNode, script: string): void {
  onTestFinished(async () => {
    await bench.sh(node, script);
    await bench.bringBack(node);
  });
}

describe.each(engines)("%s", (engine) => {
  beforeAll(async () => {
    bench = await Bench.open(engine);
    await bench.setUp();
  });
  afterAll(() => bench?.close());

  it("a primary whose process was killed recovers only after its standby has taken over", async () => {
    const { primary, standby } = bench.roles();
    afterwards(primary, ":");
    await bench.write(20);
    const pidFile = engine === "mariadb" ? "/run/mysqld/mysqld.pid" : "$data/postmaster.pid";
    await bench.sh(primary, `kill -KILL $(head -1 ${pidFile})`);
    await until("the end of its processes", 30, async () => (await bench.servers(primary)) === "");
    await expect(bench.act(primary, "monitor")).rejects.toThrow("monitor on");
    await bench.act(primary, "demote");
    const afterDemotion = await bench.servers(primary);
    await bench.restart(primary);
    await bench.act(primary, "monitor");
    expect([afterDemotion, await bench.servers(primary)]).toEqual(["", ""]);
    expect(await bench.report(primary)).toMatchObject({ role: "rejoining", isEligible: false });
    await expect(bench.act(primary, "promote")).rejects.toThrow("may lack committed transactions");
    expect((await bench.protected()).primary).toBe(standby.name);
    expect(await bench.lostRows()).toBe(0);
  });

  it("a primary whose disk hangs fails, and so does its stop, so that it is fenced", async () => {
    const { primary } = bench.roles();
    onTestFinished(() =>
      bench.sh(primary, "mv /usr/bin/real-dd /usr/bin/dd; pkill --exact tail").then(() => {}),
    );
    // This dd reads, and then hangs. The record's time is set back, to save the wait.
    await bench.sh(
      primary,
      `mv /usr/bin/dd /usr/bin/real-dd
      printf '#!/bin/sh\\nreal-dd "$@" && touch /run/was-read && exec tail -f /dev/null\\n' >/usr/bin/dd
      chmod +x /usr/bin/dd`,
    );
    await until("a file is read", 30, async () => {
      await bench.round();
      return (await primary.exec(["test", "-e", "/run/was-read"])).code === 0;
    });
    await bench.act(primary, "monitor");
    await bench.sh(primary, `echo -150 >/run/understudy-databases/${engine}.reading`);
    for (const action of ["monitor", "demote", "stop"])
      await expect(bench.act(primary, action)).rejects.toThrow("the disk has not answered");
  });

  if (engine !== "postgresql") return;

  it("a misspelt setting that keeps commits waiting is named, and they go on when it is corrected", async () => {
    const { primary, standby } = bench.roles();
    afterwards(standby, ":");
    onTestFinished(() => bench.sh(primary, "rm -f $etc/conf.d/zz.conf; reload").then(() => {}));
    await bench.sh(primary, "echo 'shared_bufers = 1GB' >$etc/conf.d/zz.conf");
    await bench.stop(standby);
    await shows(/Commits .* can hang.*zz.conf:1/);
    await bench.sh(primary, "rm $etc/conf.d/zz.conf");
    await bench.round();
    await bench.write(1);
  });

  it("a syntax error above the included files keeps the standby's grant, and is named when commits can hang", async () => {
    const { primary, standby } = bench.roles();
    afterwards(standby, ":");
    onTestFinished(() => bench.sh(primary, "sed -i 1d $etc/postgresql.conf; reload").then(() => {}));
    await bench.sh(primary, "sed -i '1i work_mem = 64 MB' $etc/postgresql.conf");
    await shows(/would not start again/);
    await bench.round();
    expect((await bench.round()).copies.filter(({ canTakeOver }) => canTakeOver)).toHaveLength(1);
    await bench.stop(standby);
    await shows(/Commits .* can hang.*postgresql.conf:1/);
  });

  it("a former primary with a misspelt setting takes over, and does not wait for its old standby", async () => {
    const { primary, standby } = bench.roles();
    await bench.switchTo(standby);
    await bench.protected();
    afterwards(standby, ":");
    onTestFinished(() => bench.sh(primary, "rm $etc/conf.d/zz.conf; reload").then(() => {}));
    await bench.sh(primary, "echo 'shared_bufers = 1GB' >$etc/conf.d/zz.conf");
    await bench.crash(standby);
    await bench.until(() => bench.primary);
    await bench.boot(standby);
    expect(await bench.query("show synchronous_standby_names")).toBe("");
    await bench.write(1);
  });

  it.each([
    ["moved", "mv $data $data.moved"],
    ["removed", "cp -a $data $data.moved; rm -r $data"],
  ])("a stop ends a server whose data folder was %s", async (_how, script) => {
    const { standby } = bench.roles();
    afterwards(standby, "kill -QUIT $(head -1 $data.moved/postmaster.pid) || true; mv $data.moved $data");
    await bench.sh(standby, whileFrozen(engine, script));
    await bench.stop(standby);
    expect(await bench.servers(standby)).toBe("");
  });

  it("the server gets the environment that pg_ctlcluster gives it, and root does not", async () => {
    const { standby } = bench.roles();
    afterwards(standby, ": >$etc/environment");
    await bench.sh(
      standby,
      `cat >>$etc/environment <<'END'
BUCKET = 'it''s $HOME' # of the archive
LD_DEBUG = files
LD_DEBUG_OUTPUT = '/tmp/loaded'
END
      printf '#!/bin/sh\\necho "$BUCKET"\\n' >/usr/local/bin/bucket; chmod +x /usr/local/bin/bucket`,
    );
    await bench.restart(standby);
    await bench.protected();
    await bench.sql(standby, "copy (select where false) to program 'bucket >/tmp/bucket'");
    expect(await bench.sh(standby, "cat /tmp/bucket; find /tmp -name 'loaded.*' -user root")).toBe(
      "it's $HOME",
    );
    await bench.sh(standby, ": >$etc/environment");
    await bench.restart(standby);
  });

  it("a failing archive command is shown, also one that PostgreSQL does not count", async () => {
    const { primary, standby } = bench.roles();
    const surveyed = () => bench.act(primary, "survey").then(() => bench.round());
    const isShown = async () => /archiving on \w+ fails/.test((await surveyed()).sentences);
    onTestFinished(() =>
      bench
        .sh(primary, `sed -i /^archive_/d $etc/postgresql.conf; line "archive_command = 'true'"`)
        .then(() => {}),
    );
    await bench.sh(primary, `line 'archive_mode = on' "archive_command = 'no-such-program'"`);
    await bench.restart(primary, standby);
    await bench.protected();
    await bench.write(1);
    await bench.sh(
      primary,
      "sql 'select pg_switch_wal()'; touch -d -1hour $data/pg_wal/archive_status/*.ready",
    );
    await until("the notice", 15, isShown);
    await bench.sh(primary, `touch $data/pg_wal/archive_status/*.ready; line "archive_command = 'false'"`);
    await until("the notice of a counted failure", 90, isShown);
  });

  it("another tool's idle slot on a standby is shown", async () => {
    const { standby } = bench.roles();
    afterwards(standby, `sql "select pg_drop_replication_slot('barman')"`);
    await bench.sql(standby, "select pg_create_physical_replication_slot('barman', true)");
    expect((await shows(/slots on the standby .* barman/, 10)).state).toBe("protected");
  });

  it("a pg_wal that is linked after the set-up is shown", async () => {
    const { standby } = bench.roles();
    await bench.stop(standby);
    await bench.sh(standby, "mv $data/pg_wal /srv/wal; ln -s /srv/wal $data/pg_wal");
    afterwards(standby, "rm $data/pg_wal; mv /srv/wal $data/pg_wal");
    onTestFinished(() => bench.stop(standby));
    await bench.start(standby);
    await shows(/pg_wal on \w+ is a link to \/srv\/wal/, 10);
  });

  it.each(["logging_collector = on", "log_line_prefix = '%m '"])(
    "with %s, a standby says why it does not start, or does not stream",
    async (setting) => {
      const { standby } = bench.roles();
      await bench.stop(standby);
      afterwards(standby, "rm -f $etc/conf.d/zz.conf $data/recovery.conf");
      onTestFinished(() => bench.stop(standby));
      await bench.sh(standby, `echo "${setting}" >$etc/conf.d/zz.conf; touch $data/recovery.conf`);
      await bench.start(standby);
      await shows(/does not start: using recovery command file/, 5);
      await bench.stop(standby);
      await bench.sh(
        standby,
        `rm $data/recovery.conf; echo "primary_slot_name = 'missing'" >>$etc/conf.d/zz.conf`,
      );
      await bench.start(standby);
      await shows(/replication does not start: .*slot "missing" does not exist/, 90);
    },
  );

  it("a standby that the replay ends after its start says why at once", async () => {
    const { primary, standby } = bench.roles();
    afterwards(standby, "rm -f $etc/conf.d/zz.conf; install -d -o postgres /srv/later");
    onTestFinished(() => bench.stop(standby));
    await bench.stopStandby();
    await bench.sh(
      primary,
      `install -d -o postgres /srv/later; shop "create tablespace later location '/srv/later'" 'drop tablespace later'`,
    );
    // The wrong slot holds the stream back until the rejoin has seen the server start.
    await bench.sh(standby, `echo "primary_slot_name = 'not_yet'" >$etc/conf.d/zz.conf`);
    await bench.start(standby);
    await bench.until(() =>
      bench.sh(
        standby,
        "if grep -q not_yet /var/log/postgresql/* && ! pgrep pg_ctl >&2; then echo started; fi",
      ),
    );
    await bench.sh(standby, "rm $etc/conf.d/zz.conf; kill -HUP $(head -1 $data/postmaster.pid)");
    await bench.until(async () => (await bench.report(standby)).failures);
    expect((await bench.report(standby)).error).toContain('directory "/srv/later" does not exist');
  });

  it("an empty lock file of the socket does not prevent the start", async () => {
    const { standby } = bench.roles();
    await bench.stop(standby);
    afterwards(standby, "find /run/postgresql -name '*.lock' -empty -delete");
    onTestFinished(() => bench.stop(standby));
    await bench.sh(standby, "runuser -u postgres touch /run/postgresql/.s.PGSQL.5432.lock");
    await bench.start(standby);
    expect((await bench.report(standby)).error).toBeNull();
    await bench.protected();
  });

  describe("a failover or rejoin", () => {
    it("is not held up by a stopped logical consumer, and leaves no slot of the cluster behind", async () => {
      const { primary, standby } = bench.roles();
      for (const node of bench.nodes) await bench.sh(node, "line 'wal_level = logical'");
      await bench.restart(primary, standby);
      await bench.protected();
      await bench.sh(
        primary,
        `sql "alter role postgres set wal_sender_timeout = 0"
        setpriv --reuid postgres pg_recvlogical -d shop -S feed --create-slot --start -n -f /dev/null >/dev/null 2>&1 &
        echo $! >/run/consumer`,
      );
      const state = "select state from pg_stat_replication where usename = 'postgres'";
      await until("the consumer", 30, async () => (await bench.sql(primary, state)) === "streaming");
      await bench.sh(primary, "kill -STOP $(cat /run/consumer)");
      await bench.write(5);
      await bench.act(primary, "demote", { CRM_meta_timeout: "60000" });
      bench.primary = null;
      await bench.switchTo(standby);
      await shows(/slots on the standby .* feed/, 60);
      expect(await bench.sql(primary, "select slot_name from pg_replication_slots")).toBe("feed");
      await bench.sh(
        primary,
        `kill -KILL $(cat /run/consumer); sql "select pg_drop_replication_slot('feed')"`,
      );
      await bench.protected();
      expect([await bench.lostRows(), await bench.rejoinOf(primary)]).toEqual([0, "followed"]);
    });

    it("ends a postmaster that is frozen", async () => {
      const { primary, standby } = bench.roles();
      await bench.write(5);
      await bench.sh(primary, "kill -STOP $(head -1 $data/postmaster.pid)");
      await bench.act(primary, "stop", { CRM_meta_timeout: "30000" });
      expect(await bench.servers(primary)).toBe("");
      await bench.restart(primary);
      expect([(await bench.protected()).primary, await bench.lostRows()]).toEqual([standby.name, 0]);
    });

    it("replaces a slot whose WAL is lost", async () => {
      const { primary, standby } = bench.roles();
      await bench.stopStandby();
      await bench.sh(primary, "system 'max_slot_wal_keep_size = 0'; system 'wal_keep_size = 0'");
      await bench.sql(primary, "select pg_switch_wal(); checkpoint;\n".repeat(4));
      expect(await bench.sql(primary, "select wal_status from pg_replication_slots")).toBe("lost");
      await bench.sh(primary, "sql 'alter system reset all'; reload");
      await bench.bringBack(standby);
      expect(await bench.sql(primary, "select wal_status from pg_replication_slots")).toBe("reserved");
    });

    it("takes a copy if pg_rewind fails", async () => {
      const { primary } = bench.roles();
      await bench.sh(primary, "ln -sf /bin/false /usr/lib/postgresql/$version/bin/pg_rewind");
      await bench.expectToSurviveCrash();
      expect(await bench.report(primary)).toMatchObject({
        rejoin: { how: "copied" },
        copyReason: expect.stringContaining("pg_rewind"),
      });
    });
  });
});
