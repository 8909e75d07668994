import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { Bench } from "@/features/database-replication/testing/bench";
import type { BenchNode } from "@/features/database-replication/testing/bench-node";
import { engines } from "@/features/database-replication/testing/database-scene";
import { sqlDialects } from "@/lab/stand/sql-dialects";
import { until } from "@/lab/stand/until";

vi.setConfig({ testTimeout: 300_000 });
const ADDRESS = "192.0.2.50";
const RUNTIME = "/run/understudy-databases";
const MODULES = "/usr/lib/ocf/lib/understudy";
let bench: Bench;

async function forkServer(node: BenchNode): Promise<string> {
  await bench.round();
  const listeners = () => bench.sh(node, `ss -Hlxp src ${RUNTIME}/${bench.engine}.socket`);
  return until("one fork server", 30, async () => /^.*pid=(\d+).*$/.exec(await listeners())?.[1]);
}

describe.each(engines)("%s", (engine) => {
  beforeAll(async () => {
    bench = await Bench.open(engine);
    await bench.setUp();
  });
  afterAll(() => bench?.close());

  async function handOver(): Promise<ReturnType<Bench["roles"]>> {
    const roles = bench.roles();
    await bench.write(5);
    await bench.act(roles.primary, "demote", { CRM_meta_notify_promote_uname: roles.standby.name });
    bench.primary = null;
    expect(await bench.servers(roles.primary)).toBe("");
    if (engine === "postgresql")
      expect(await bench.sh(roles.primary, "ls $data")).toContain("standby.signal");
    return roles;
  }

  it("in a switch-over the old primary starts only after the promotion, and follows without a copy", async () => {
    const { primary, standby } = await handOver();
    expect(await primary.attribute(`readable-${engine}`)).toBe("no");
    await bench.switchTo(standby);
    await bench.protected();
    expect([await bench.lostRows(), await bench.rejoinOf(primary)]).toEqual([0, "followed"]);
    expect(await primary.attribute(`readable-${engine}`)).toBe("standby");
  });

  it.each(["promote", "monitor"])(
    "it serves again if its successor crashes first, and the next action is %s",
    async (action) => {
      const { primary, standby } = await handOver();
      await bench.crash(standby);
      if (action === "monitor") await bench.act(primary, action);
      expect(await bench.servers(primary)).toBe("");
      expect((await bench.round()).primary).toBe(primary.name);
      await bench.write(1);
      expect(await bench.lostRows()).toBe(0);
      await bench.bringBack(standby);
    },
  );

  it("a client that waits for a crashed primary's answer gets a reset when the address has moved", async () => {
    const { primary, standby } = bench.roles();
    await bench.sh(primary, `ip address add ${ADDRESS}/24 dev eth0`);
    const waiting = bench.client.exec(["timeout", "90", ...sqlDialects[engine].remote(ADDRESS)], {
      input: `select ${engine === "mariadb" ? "sleep" : "pg_sleep"}(500);`,
    });
    await bench.until(async () =>
      (await standby.readFile(`${RUNTIME}/${engine}.memory.json`)).includes(ADDRESS),
    );
    await bench.crash(primary);
    await bench.until(() => bench.primary);
    await bench.sh(standby, `ip address add ${ADDRESS}/24 dev eth0`);
    await bench.sh(bench.client, "ip neighbour flush all");
    expect((await waiting).stderr).toMatch(/server closed the connection|reset by peer|Lost connection/);
    await bench.bringBack(primary);
  });

  if (engine !== "postgresql") return;

  it("a promotion does not wait for the standby's next attempt to connect", async () => {
    const { primary, standby } = bench.roles();
    const receiver = () =>
      bench.sql(standby, "select pid from pg_stat_wal_receiver where status = 'streaming'");
    // PostgreSQL counts the interval from the last broken connection.
    const broken = await receiver();
    await bench.sh(standby, `kill ${broken}`);
    await until("a new WAL receiver", 30, async () => ![broken, ""].includes(await receiver()));
    await bench.protected();
    await bench.write(5);
    await bench.sql(standby, "alter system set wal_retrieve_retry_interval = '1h'");
    await bench.sql(standby, "select pg_reload_conf()");
    await bench.crash(primary);
    // The replay must learn of both at once: the receiver's end, and the promotion (a pending SIGUSR2).
    const replay = await bench.sql(
      standby,
      "select pid from pg_stat_activity where backend_type = 'startup'",
    );
    await bench.sh(standby, `kill -STOP ${replay}; kill ${await receiver()}`);
    await Promise.all([
      bench.act(standby, "promote", { CRM_meta_timeout: "30000" }),
      until("the promotion's signal", 30, async () =>
        /^ShdPnd:.*[89a-f]..$/m.test(await bench.sh(standby, `cat /proc/${replay}/status`)),
      ).finally(() => bench.sh(standby, `kill -CONT ${replay}`)),
    ]);
    bench.primary = standby;
    expect(await bench.lostRows()).toBe(0);
    await bench.sql(standby, "alter system reset wal_retrieve_retry_interval");
    await bench.sql(standby, "select pg_reload_conf()");
    await bench.bringBack(primary);
  });

  it("the very next monitor finds a changed setting (L2)", async () => {
    const { primary } = bench.roles();
    await forkServer(primary);
    await bench.sql(primary, "alter system set fsync = off");
    expect((await bench.round()).sentences).toContain("fsync");
    await bench.sql(primary, "alter system reset fsync");
    await bench.protected();
  });

  it("an action in the fork server ends when its caller is killed", async () => {
    const { standby } = bench.roles();
    const pid = await forkServer(standby);
    await bench.sh(
      standby,
      `exec 9>${RUNTIME}/${engine}.lock; flock 9
      OCF_RESKEY_engine=${engine} /usr/lib/ocf/resource.d/understudy/database promote 9>&- & caller=$!
      waiter=$(timeout 30 sh -c 'until child=$(pgrep -nP ${pid}) && ls -l /proc/$child/fd | grep -qF .lock; do sleep 0.1; done; echo $child')
      kill -KILL $caller
      timeout 30 tail --pid=$waiter -f /dev/null`,
    );
  });

  it.each(["KILL", "STOP"])(
    "monitors succeed after SIG%s to the fork server, and replace it",
    async (signal) => {
      const { primary } = bench.roles();
      const pid = await forkServer(primary);
      await bench.sh(primary, `kill -${signal} ${pid}`);
      await bench.round();
      await bench.sh(primary, `kill -CONT ${pid} || true`);
      await until("another fork server", 30, async () => (await forkServer(primary)) !== pid);
    },
  );

  it("an update takes effect with the next action", async () => {
    const { standby } = bench.roles();
    await forkServer(standby);
    await bench.sh(
      standby,
      `sed -i 's/engine is postgresql or mariadb/updated/' ${MODULES}/database_actions.py`,
    );
    await expect(bench.act(standby, "monitor", { mode: "unknown" })).rejects.toThrow(
      "ocf-exit-reason:updated",
    );
  });

  it("a frozen postmaster fails the monitor", async () => {
    const { standby } = bench.roles();
    await bench.sh(standby, "kill -STOP $(head -1 $data/postmaster.pid)");
    await expect(bench.act(standby, "monitor")).rejects.toThrow("did not answer");
    await bench.sh(standby, "kill -CONT $(head -1 $data/postmaster.pid)");
  });

  it("a stop leaves no process of the resource agent", async () => {
    const { standby } = bench.roles();
    await forkServer(standby);
    await bench.stop(standby);
    await until(
      "their end",
      30,
      async () => (await bench.sh(standby, "pgrep -f understudy/database || true")) === "",
    );
  });
});
