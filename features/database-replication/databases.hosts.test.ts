import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { openStorageScreen, type StorageScreen } from "@/e2e/storage-screen";
import {
  asAdministrator,
  type DatabaseClient,
} from "@/features/database-replication/testing/database-client";
import { DatabaseScene } from "@/features/database-replication/testing/database-scene";
import type { LabHost } from "@/lab/lab";
import { openStand, type Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";

vi.setConfig({ testTimeout: 3_600_000 });
let stand: Stand;
let scene: DatabaseScene;
let screen: StorageScreen;

beforeAll(async () => {
  stand = await openStand({ name: `databases-${process.pid}`, servers: 3 });
  scene = new DatabaseScene(stand);
  await scene.install();
  screen = await openStorageScreen(stand, scene.clusterId);
});
afterAll(async () => {
  await screen?.close();
  await stand?.close();
});

async function onBoth(command: string, button: string, answer?: () => Promise<unknown>) {
  for (const { name } of scene.clients) {
    await screen.press(command, `${name}-Database`);
    await answer?.();
    await screen.commit(button);
  }
}

const refused = ({ name, engine, address }: DatabaseClient, sentence: RegExp, source = "alpha") =>
  expect(
    stand.client.operate(
      {
        type: "database.create",
        clusterId: scene.clusterId,
        name,
        engine,
        address,
        source,
        network: "private",
      },
      { seconds: 180 },
    ),
  ).rejects.toThrow(sentence);

const fillDisk = (host: LabHost, freeKiB: number) =>
  host.run(["sh", "-c", `fallocate -l $(($(df --output=avail /var | tail -1) - ${freeKiB}))K /var/filler`], {
    timeoutMs: 60_000,
  });

async function expectNoTraces() {
  expect(
    (
      await scene.onNodes([
        "sh",
        "-c",
        "grep -rli understudy /etc/postgresql /etc/mysql; ls /var/lib/understudy-databases; true",
      ])
    )
      .join("")
      .trim(),
  ).toBe("");
  expect(await scene.nodes[0].run(["cibadmin", "--query", "--scope", "configuration"])).not.toMatch(
    /Shop|Blog/,
  );
}

it("bad input is refused with its cause, and leaves nothing behind", async () => {
  const [postgresql, mariadb] = scene.clients;
  const [alpha, bravo] = scene.nodes;
  for (const client of scene.clients) await refused(client, /starts at boot/);
  await scene.onNodes(["systemctl", "disable", "postgresql", "mariadb"]);
  for (const client of scene.clients) await refused(client, /alpha is in use: it contains shop/, "bravo");

  await asAdministrator(bravo, "mariadb", "alter user root@localhost identified by 'other'");
  await refused(mariadb, /refuses the local administrator.*Access denied/);
  await bravo.run(["mariadb", "-pother", "-e", "alter user root@localhost identified via unix_socket"]);

  await fillDisk(bravo, 40_000);
  await refused(postgresql, /bravo has no room for a copy/);
  await bravo.run(["rm", "/var/filler"]);

  await bravo.run(["systemctl", "stop", "postgresql@*"]);
  await bravo.run(["systemd-run", "--unit=squatter", "--socket-property=ListenStream=5432", "true"]);
  await refused(postgresql, /Another program uses port 5432 on bravo/);
  await bravo.run(["systemctl", "stop", "squatter.socket"]);

  await alpha.run([
    "nft",
    "add table inet wall; add chain inet wall in { type filter hook input priority 0; }; add rule inet wall in tcp dport 5432 drop",
  ]);
  await refused(postgresql, /PostgreSQL on bravo reported an error.*timeout/);
  await alpha.run(["nft", "delete table inet wall"]);
  expect(await asAdministrator(alpha, "postgresql", "select rolname from pg_roles")).not.toContain(
    "understudy",
  );
  await expectNoTraces();
});

it("an existing database is replicated, with a read-only address on the standby", async () => {
  for (const client of scene.clients) {
    await screen.press("New Replicated Database…");
    await screen.dialog.getByLabel("Group name").fill(client.name);
    await screen.dialog.getByLabel("Engine").selectOption(client.engine);
    await screen.dialog.getByLabel("Address for clients").fill(client.address);
    await screen.dialog.getByLabel("Read-only address").fill(client.readAddress);
    await screen.commit("Set Up Replication");
    await until("the read-only address on the standby", 30, async () =>
      (await scene.nodes[1].run(["ip", "address"])).includes(client.readAddress),
    );
    await until("an answer", 30, () => client.ask("select count(*) from orders", client.readAddress));
    await expect(client.ask("insert into orders values (-1)", client.readAddress)).rejects.toThrow(
      /read-only/,
    );
  }
  await screen.shows("A failover would lose nothing.", "databases-protected");
});

it("a power cut of both nodes loses nothing", async () => {
  await scene.underLoad(1, () => Promise.all(scene.nodes.map((node) => node.crash())));
  await Promise.all(scene.nodes.map((node) => node.start()));
  await scene.expectNoLoss();
  await scene.settled();
});

it("cut cables between the nodes lose nothing", async () => {
  const { standby } = await scene.settled();
  const bootIds = async () =>
    (await scene.onNodes(["systemctl", "show", "--property=InvocationID", "dbus"]).catch(() => [])).join();
  const before = await bootIds();
  await scene.underLoad(1, async () => {
    await standby.unplug("private");
    await stand.lab.partition([standby.name]);
    await until("a fenced node", 90, async () => (await bootIds()) !== before);
  });
  await stand.lab.heal();
  await until("the cable", 30, () => standby.plug("private").then(() => true));
  await scene.settled();
  await scene.expectNoLoss();
});

it("asynchronously, a switch-over loses nothing and a crash no more than was shown", async () => {
  const setMode = (mode: string) =>
    onBoth("Change Replication Mode…", "Change Mode", () =>
      screen.dialog.getByRole("combobox").selectOption(mode),
    );
  await scene.shown("protected");
  await setMode("asynchronous");
  await scene.shown("protected", ({ copies }) => copies.every(({ report }) => !report?.isSynchronous));
  await scene.underLoad(1, () => onBoth("Switch Over Database…", "Switch Over"));
  await scene.expectNoLoss();
  const { primary } = await scene.settled();
  const [shown] = await scene.shown("protected");
  await screen.shows("at most 15 s of writes", "databases-asynchronous");
  await scene.underLoad(1, async () => {
    await primary.unplug("private");
    await scene.each((client) => client.ask("select count(*) from orders"));
    await primary.crash();
  });
  const losses = await scene.each((client) => client.takeLoss());
  console.log("lost asynchronously:", losses);
  expect(losses.some(({ rows }) => rows > 0)).toBe(true);
  for (const { seconds } of losses) expect(seconds).toBeLessThanOrEqual(shown?.lossSeconds ?? 0);
  await until("the cable", 30, () => primary.plug("private").then(() => true));
  await scene.settled();
  await scene.expectEqualCopies();
  await scene.shown("protected");
  await setMode("synchronous");
  await scene.shown("protected", ({ lossSeconds }) => lossSeconds === 0);
});

it("a stale standby is promoted only by a person who accepts the loss", async () => {
  const { primary, standby } = await scene.settled();
  await standby.unplug("private");
  await scene.each((client) => client.write(1));
  await scene.shown("alone");
  await onBoth("Release Retained Log…", "Release Log");
  await primary.run(["systemctl", "mask", "corosync"]);
  await primary.crash();
  await standby.plug("private");
  await scene.shown("no-primary");
  await screen.shows("No running node is known to have all data.", "databases-no-primary");
  await scene.each((client) =>
    expect(client.ask("insert into orders values (-1)", standby.addresses.public)).rejects.toThrow(
      /read-only/,
    ),
  );
  await onBoth("Force Promotion…", "Promote Node", () =>
    screen.dialog.getByLabel(/all writes after/).check(),
  );
  await scene.each(async (client) => expect((await client.takeLoss()).rows).toBeGreaterThan(0));
  await primary.run(["sh", "-c", "systemctl unmask corosync; systemctl start pacemaker"]);
  expect((await scene.settled()).primary).toBe(standby);
  await scene.expectEqualCopies();
  await screen.shows(/\.diverged-/, "databases-diverged");
});

it("a query that replication cancels is shown, and a MariaDB standby in conflict is rebuilt", async () => {
  const [postgresql, mariadb] = scene.clients;
  const { standby } = await scene.settled();
  const onStandby = (sql: string) => asAdministrator(standby, "postgresql", sql);
  await onStandby("alter system set max_standby_streaming_delay = 0;\nselect pg_reload_conf();");
  const query = onStandby("\\c shop\nselect pg_sleep(25) from orders limit 1").catch(String);
  await until("the long query", 15, async () =>
    (await onStandby("select wait_event from pg_stat_activity")).includes("PgSleep"),
  );
  await postgresql.ask("alter table orders rename to old; alter table old rename to orders");
  expect(await query).toContain("conflict with recovery");
  await screen.shows("cancelled by replication conflicts: 1", "databases-conflict");

  const since = Date.now();
  await asAdministrator(standby, "mariadb", "set sql_log_bin = 0; insert into shop.orders values (-2), (-3)");
  await until("the conflicting row", 60, () =>
    mariadb.ask("insert ignore into orders values (-2); select 1"),
  );
  await scene.shown("protected", ({ engine, copies }) =>
    copies.some(({ report }) => engine !== "mariadb" || (report?.rejoin?.at ?? 0) > since),
  );
  await scene.expectEqualCopies();
});

it("a slot that fills the disk is reported, and its button releases it", async () => {
  const { primary, standby } = await scene.settled();
  const onPrimary = (sql: string) => asAdministrator(primary, "postgresql", sql);
  await standby.unplug("private");
  await scene.shown("alone");
  await onPrimary("select pg_logical_emit_message(false, 'a', 'b'), pg_switch_wal();\n".repeat(5));
  await fillDisk(primary, 200_000);
  const storage = screen.page.url();
  await screen.page.goto(stand.console.url);
  await screen.shows(/Shop-Database keeps \d+ MB of log/, "databases-log-large");
  await screen.page.getByRole("button", { name: /Release Retained Log/ }).click();
  await screen.commit("Release Log");
  expect(await onPrimary("select slot_name from pg_replication_slots")).toBe("");
  await primary.run(["rm", "/var/filler"]);
  await standby.plug("private");
  await screen.page.goto(storage);
  await scene.shown("protected");
  await scene.expectEqualCopies();
});

it("a standby is rebuilt on request", async () => {
  await scene.shown("protected");
  const since = Date.now();
  await onBoth("Rebuild Standby…", "Start Copy");
  await scene.shown("protected", ({ copies }) =>
    copies.some(({ report }) => report?.rejoin?.how === "copied" && report.rejoin.at > since),
  );
  await scene.expectEqualCopies();
});

it("20 failovers without console and agents lose none of 100,000 inserts, and each old primary follows again", async () => {
  await scene.onNodes(["systemctl", "disable", "--now", "understudy-agent"]);
  await stand.console.stop();
  for (let round = 1; round <= 20; round++) {
    const { primary, standby } = await scene.settled();
    await scene.underLoad(5000, () => primary.crash());
    await scene.expectNoLoss();
    expect((await scene.settled()).primary).toBe(standby);
    console.log(
      `failover ${round}, acknowledged:`,
      scene.clients.map(({ acknowledged }) => acknowledged.size),
    );
  }
  await scene.expectEqualCopies();
  await stand.console.start();
  await scene.onNodes(["systemctl", "enable", "--now", "understudy-agent"]);
});

it("removing the replication leaves an ordinary database on each node", async () => {
  await scene.shown("protected");
  await screen.page.reload();
  await onBoth("Remove Database Replication…", "Remove Replication");
  await expectNoTraces();
  await scene.onNodes(["sh", "-c", "systemctl daemon-reload; systemctl restart postgresql mariadb"]);
  for (const node of scene.nodes) {
    const change = "delete from orders where id = 0 returning id";
    expect(await asAdministrator(node, "postgresql", `\\c shop\n${change}`)).toContain("0");
    expect(await asAdministrator(node, "mariadb", `use shop; ${change}`)).toContain("0");
  }
});
