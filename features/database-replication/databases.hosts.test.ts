// Long test: it installs and runs real applications on its hosts.
import { randomUUID } from "node:crypto";
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { openStorageScreen, type StorageScreen } from "@/e2e/storage-screen";
import { badInputs, fillDisk } from "@/features/database-replication/testing/bad-input";
import {
  asAdministrator,
  type DatabaseClient,
} from "@/features/database-replication/testing/database-client";
import { DatabaseScene, engines } from "@/features/database-replication/testing/database-scene";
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

async function onEach(command: string, button: string, answer?: () => Promise<unknown>) {
  for (const { name } of scene.clients) {
    await screen.press(command, `${name}: `);
    await answer?.();
    await screen.commit(button);
  }
}

const setUp = ({ engine, address, ...client }: DatabaseClient, name = client.name) =>
  stand.client.operate(
    {
      type: "database.create",
      clusterId: scene.clusterId,
      name,
      engine,
      address,
      source: "alpha",
      network: "private",
    },
    { seconds: 180 },
  );

it.each(badInputs.filter(({ engine }) => engines.includes(engine)))(
  "$engine refuses $cause, and leaves nothing behind",
  async ({ engine, make, sentence, undo }) => {
    const [, bravo] = scene.nodes;
    try {
      await make(bravo);
      await expect(setUp(scene.clientOf(engine))).rejects.toThrow(sentence);
    } finally {
      await bravo.run(["sh", "-ec", undo], { timeoutMs: 120_000 });
    }
    await scene.expectNoTraces();
  },
);

it("an existing database is replicated, with a read-only address on the standby", async () => {
  for (const client of scene.clients) {
    await screen.create("New Replicated Database…");
    await screen.dialog.getByLabel("Application name").fill(client.name);
    await screen.dialog.getByLabel("Engine").selectOption(client.engine);
    await screen.dialog.getByLabel("Address for clients").fill(client.address);
    await screen.dialog.getByLabel("Read-only address").fill(client.readAddress);
    if (client.engine === "postgresql") await screen.dialog.getByLabel(/Let every user/).check();
    await screen.commit("Set Up Replication");
    await until("the read-only address on the standby", 30, async () =>
      (await scene.nodes[1].run(["ip", "address"])).includes(client.readAddress),
    );
    await until("an answer", 30, () => client.ask("select count(*) from orders", client.readAddress));
    await expect(client.ask("insert into orders values (-1)", client.readAddress)).rejects.toThrow(
      /read-only/,
    );
    await expect(setUp(client, "Second")).rejects.toThrow(/already uses \w+ in this cluster/);
  }
  await screen.shows("A failover would lose nothing.", "databases-protected");
});

it("a database that was local answers only at its own addresses and on the replication network", async () => {
  const knocks = (address: string, port: number) =>
    stand.lab
      .host("charlie")
      .exec(["bash", "-c", `: </dev/tcp/${address}/${port}`])
      .then(({ code }) => code === 0);
  for (const { engine, address } of scene.clients)
    for (const { addresses } of scene.nodes) {
      const port = engine === "mariadb" ? 3306 : 5432;
      const answers = await Promise.all(
        [address, addresses.private, addresses.public].map((each) => knocks(each, port)),
      );
      expect(answers).toEqual([true, true, false]);
    }
});

it.runIf(engines.includes("mariadb"))(
  "MariaDB's standby refuses a primary with another certificate",
  async () => {
    const [alpha, bravo] = scene.nodes;
    const pem = "/etc/mysql/understudy.pem";
    const reconnect = () => bravo.run(["mariadb", "-e", "stop slave io_thread; start slave io_thread"]);
    const status = () => bravo.run(["mariadb", "-E", "-e", "show slave status"]);
    const forged = `-subj /CN=database -addext subjectAltName=IP:${alpha.addresses.private}`;
    expect(await status()).toMatch(/Slave_IO_Running: Yes.*Master_SSL_Verify_Server_Cert: Yes/s);
    await alpha.run([
      "sh",
      "-ec",
      `cp ${pem} /root/pem; openssl req -x509 -nodes ${forged} -keyout - >${pem}; mariadb -e 'flush local ssl'`,
    ]);
    await reconnect();
    await until("the standby refuses it", 30, async () => /Last_IO_Error: .*SSL/.test(await status()));
    await alpha.run(["sh", "-ec", `cat /root/pem >${pem}; mariadb -e 'flush local ssl'`]);
    await scene.settled(alpha);
  },
);

/** The clients write during each failure, and until the failed node follows again. */
async function survives(rows: number, failure: () => Promise<unknown>, primary?: LabHost): Promise<void> {
  await scene.underLoad(rows, async () => {
    await failure();
    await scene.settled(primary);
  });
  await scene.expectNoLoss();
}

it("a primary that loses its clients' cable hands over with every write", async () => {
  const { primary, standby } = await scene.settled();
  await survives(100, () => primary.unplug("public"), standby).finally(() => primary.plug("public"));
  await scene.shown("protected");
});

it("none of 100,000 inserts is lost in a power cut, a cable cut and 20 failovers, and each old primary follows again", async () => {
  await scene.onNodes(["systemctl", "disable", "--now", "understudy-agent"]);
  await stand.console.stop();
  onTestFinished(async () => {
    await stand.console.start();
    await scene.onNodes(["systemctl", "enable", "--now", "understudy-agent"]);
    await screen.page.reload();
  }, 180_000);
  const acknowledged = () => Math.min(...scene.clients.map((client) => client.acknowledged.size - 1));

  await survives(1000, async () => {
    await Promise.all(scene.nodes.map((node) => node.crash()));
    await Promise.all(scene.nodes.map((node) => node.start()));
  });
  const { standby: cut } = await scene.settled();
  const bootIds = async () =>
    (await scene.onNodes(["systemctl", "show", "--property=InvocationID", "dbus"]).catch(() => [])).join();
  const before = await bootIds();
  await survives(1000, async () => {
    await cut.unplug("private");
    await stand.lab.partition([cut.name]);
    await until("a fenced node", 90, async () => (await bootIds()) !== before);
    await stand.lab.heal();
    await until("the cable", 30, () => cut.plug("private").then(() => true));
  });
  for (let round = 1; round <= 20; round++) {
    const { primary, standby } = await scene.settled();
    await survives(Math.max(1, round * 5000 - acknowledged()), () => primary.crash(), standby);
    console.log(`failover ${round}: ${acknowledged()} inserts acknowledged, none lost`);
  }
  expect(acknowledged()).toBeGreaterThanOrEqual(100_000);
  await scene.expectEqualCopies();
});

it("asynchronously, a switch-over loses nothing and a crash no more than was shown", async () => {
  const setMode = (mode: string) =>
    onEach("Change Replication Mode…", "Change Mode", () =>
      screen.dialog.getByRole("combobox").selectOption(mode),
    );
  await scene.shown("protected");
  await setMode("asynchronous");
  await scene.shown("protected", ({ copies }) => copies.every(({ report }) => !report?.isSynchronous));
  await scene.underLoad(1, () => onEach("Switch Over Database…", "Switch Over"));
  await scene.expectNoLoss();
  const { primary, standby } = await scene.settled();
  await scene.shown("protected");
  const promise = /at most (\d+) s of writes/;
  await screen.shows(promise, "databases-asynchronous");
  const shown = Number((await screen.page.getByText(promise).first().textContent())?.match(promise)?.[1]);
  // The worst case: the standby receives nothing and is too slow to give up, so it is still promoted.
  await scene.underLoad(1, async () => {
    await scene.holdMonitors(standby, async () => {
      await primary.unplug("private");
      await scene.each((client) => until("commits that wait", 30, () => client.commitsWait()));
      await primary.crash();
      await until(
        "the loss of the primary",
        30,
        async () => !(await standby.run(["crm_mon", "--output-as=xml"])).includes('value="primary"'),
      );
    });
  });
  const losses = await scene.each((client) => client.takeLoss());
  console.log(`shown: at most ${shown} s; lost:`, losses);
  for (const { rows, seconds } of losses) {
    expect(rows).toBeGreaterThan(0);
    expect(seconds).toBeLessThanOrEqual(shown);
  }
  await until("the cable", 30, () => primary.plug("private").then(() => true));
  await scene.settled(standby);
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
  await onEach("Release Retained Log…", "Release Log");
  await primary.run(["systemctl", "mask", "corosync"]);
  await primary.crash();
  await standby.plug("private");
  await scene.shown("no-primary");
  await screen.shows("No running node is known to have all data.", "databases-no-primary");
  for (const { name } of scene.clients)
    await screen.page
      .getByRole("treeitem", { name, exact: true })
      .getByTitle(/^(Failed|Offline)$/)
      .waitFor();
  await scene.each((client) =>
    expect(client.ask("insert into orders values (-1)", standby.addresses.public)).rejects.toThrow(
      /read-only/,
    ),
  );
  await onEach("Force Promotion…", `Use the Copy of ${standby.name}`, async () => {
    await screen.dialog.getByRole("radio", { name: standby.name }).check();
    await screen.dialog.getByRole("checkbox").check();
  });
  await scene.each(async (client) => expect((await client.takeLoss()).rows).toBeGreaterThan(0));
  await primary.run(["sh", "-c", "systemctl unmask corosync; systemctl start pacemaker"]);
  expect((await scene.settled()).primary).toBe(standby);
  await scene.expectEqualCopies();
  await screen.shows(/\.diverged-/, "databases-diverged");
});

const withPostgreSQL = it.runIf(engines.includes("postgresql"));

withPostgreSQL("a query that replication cancels is shown", async () => {
  const postgresql = scene.clientOf("postgresql");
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
});

it.runIf(engines.includes("mariadb"))("a MariaDB standby in conflict is rebuilt", async () => {
  const mariadb = scene.clientOf("mariadb");
  const { standby } = await scene.settled();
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

withPostgreSQL("a slot that fills the disk is reported, and its button releases it", async () => {
  const { primary, standby } = await scene.settled();
  const onPrimary = (sql: string) => asAdministrator(primary, "postgresql", sql);
  await standby.unplug("private");
  await scene.shown("alone");
  await onPrimary("select pg_logical_emit_message(false, 'a', 'b'), pg_switch_wal();\n".repeat(5));
  await fillDisk(primary, 200_000);
  const storage = screen.page.url();
  await screen.page.goto(stand.console.url);
  await screen.shows(/Shop keeps \d+ MB of log/, "databases-log-large");
  await screen.page.getByRole("button", { name: /Release Retained Log/ }).click();
  await screen.commit("Release Log");
  expect(await onPrimary("select slot_name from pg_replication_slots")).toBe("");
  await primary.run(["rm", "/var/filler"]);
  await standby.plug("private");
  await screen.page.goto(storage);
  await scene.shown("protected");
  await scene.expectEqualCopies();
});

async function runShownCommand({ name }: DatabaseClient): Promise<void> {
  const { clusterId } = scene;
  const { standby } = await scene.settled();
  const { pcs } = await stand.client.call("previewCommands", {
    params: { id: clusterId },
    body: {
      id: randomUUID(),
      type: "database.copy",
      clusterId,
      resource: `${name}-Database`,
      node: standby.name,
    },
  });
  expect((await standby.run(["sh", "-c", pcs])).trim()).toBe("{}");
}

it.each([
  ["its button", () => onEach("Rebuild Standby…", "Start Copy")],
  ["the command that the dialog shows", () => scene.each(runShownCommand)],
])("a standby is rebuilt with %s", async (_how, rebuild) => {
  await scene.shown("protected");
  const since = Date.now();
  await rebuild();
  await scene.shown("protected", ({ copies }) =>
    copies.some(({ report }) => report?.rejoin?.how === "copied" && report.rejoin.at > since),
  );
  await scene.expectEqualCopies();
});

it("removing the replication leaves an ordinary database on each node", async () => {
  await scene.shown("protected");
  await onEach("Remove Database Replication…", "Delete Application");
  await scene.onNodes(["systemctl", "restart", ...engines]);
  await scene.expectNoTraces();
  for (const node of scene.nodes)
    for (const engine of engines) {
      const open = engine === "mariadb" ? "use shop;" : "\\c shop";
      const change = "delete from orders where id = 0 returning id";
      expect(await asAdministrator(node, engine, `${open}\n${change}`)).toContain("0");
    }
});
