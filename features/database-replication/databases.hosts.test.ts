import { randomUUID } from "node:crypto";
import { afterAll, beforeAll, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { chooseCommand } from "@/e2e/menus";
import { openStorageScreen, type StorageScreen } from "@/e2e/storage-screen";
import { badInputs, fillDisk } from "@/features/database-replication/testing/bad-input";
import {
  asAdministrator,
  type DatabaseClient,
} from "@/features/database-replication/testing/database-client";
import {
  creationOf,
  DatabaseScene,
  databaseLab,
  engines,
} from "@/features/database-replication/testing/database-scene";
import type { LabHost } from "@/lab/lab";
import { addNode, changeDefinition, evictNode } from "@/lab/stand/cluster-commands";
import { joinServer, joinServers } from "@/lab/stand/join-servers";
import { startAsNewMachine } from "@/lab/stand/new-machine";
import { openStand, type Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";
import { atDepth } from "@/lab/test-depth";

// One cluster with both engines, from the first refusal to its destruction.

vi.setConfig({ testTimeout: atDepth({ all: 900_000, soak: 3_600_000 }) });
const { FAILOVERS, INSERTS } = atDepth({
  all: { FAILOVERS: 2, INSERTS: 5000 },
  soak: { FAILOVERS: 20, INSERTS: 100_000 },
});

let stand: Stand;
let scene: DatabaseScene;
let screen: StorageScreen;
let alpha: LabHost;
let bravo: LabHost;
let delta: LabHost;

beforeAll(async () => {
  stand = await openStand({ name: `databases-${process.pid}`, ...databaseLab });
  scene = new DatabaseScene(stand);
  [alpha, bravo] = scene.nodes;
  await scene.install();
  if (process.env.FROM_STEP) await scene.setUp();
  screen = await openStorageScreen(stand, scene.clusterId);
});
beforeEach(() => open("/storage").then(() => {}));
afterAll(async () => {
  await screen?.close();
  await stand?.close();
});

const open = (path = "") => screen.page.goto(`${stand.console.url}/clusters/${scene.clusterId}${path}`);
const cluster = async () => (await stand.client.state()).clusters[scene.clusterId];

async function giveToAlpha(): Promise<void> {
  await scene.shown("protected");
  if ((await scene.settled()).primary === alpha) return;
  for (const { name: group } of scene.clients)
    await stand.client.operate({ type: "group.move", clusterId: scene.clusterId, group, node: "alpha" });
  await scene.settled(alpha);
  await scene.shown("protected");
}

async function onEach(command: string, button: string, answer?: () => Promise<unknown>) {
  for (const { name } of scene.clients) {
    await screen.press(command, `${name}: `);
    await answer?.();
    await screen.commit(button);
  }
}

const setUp = (client: DatabaseClient, name = client.name) =>
  stand.client.operate(
    { ...creationOf(client, scene.clusterId), name, admitClients: false },
    { seconds: 180 },
  );

it.each(badInputs.filter(({ engine }) => engines.includes(engine)))(
  "$engine refuses $cause, and leaves nothing behind",
  async ({ engine, make, sentence, undo }) => {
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

it("no insert is lost in a power cut, a cable cut and failovers in a row, and each old primary follows again", async () => {
  await scene.onNodes(["systemctl", "disable", "--now", "understudy-agent"]);
  await stand.console.stop();
  onTestFinished(async () => {
    await stand.console.start();
    await scene.onNodes(["systemctl", "enable", "--now", "understudy-agent"]);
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
  for (let round = 1; round <= FAILOVERS; round++) {
    const { primary, standby } = await scene.settled();
    await survives(
      Math.max(1, (round * INSERTS) / FAILOVERS - acknowledged()),
      () => primary.crash(),
      standby,
    );
    console.log(`failover ${round}: ${acknowledged()} inserts acknowledged, none lost`);
  }
  expect(acknowledged()).toBeGreaterThanOrEqual(INSERTS);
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
    expect(client.askOn(standby, "insert into orders values (-1)")).rejects.toThrow(/read-only/),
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
  await screen.page.goto(stand.console.url);
  await screen.shows(/Shop keeps \d+ MB of log/, "databases-log-large");
  await screen.page.getByRole("button", { name: /Release Retained Log/ }).click();
  await screen.commit("Release Log");
  expect(await onPrimary("select slot_name from pg_replication_slots")).toBe("");
  await primary.run(["rm", "/var/filler"]);
  await standby.plug("private");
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

const serverProcesses = () => scene.onNodes(["pgrep", "--oldest", "--exact", "postgres|mariadbd"]);
const storedPassword = async (node: LabHost): Promise<string> =>
  JSON.parse(await node.run(["cat", "/var/lib/understudy-databases/postgresql.json"])).password;
const standings = async (application: string) => {
  const { applications = {} } = (await cluster()) ?? {};
  const copies = applications[application]?.dataSets[0]?.copies ?? [];
  return Object.fromEntries(copies.map(({ place, standing }) => [place, standing]));
};
const move = (node: string) =>
  stand.client.operate({ type: "group.move", clusterId: scene.clusterId, group: "Shop", node });

it("a third node joins under a writer, and the databases are not restarted (L5)", async () => {
  await giveToAlpha();
  delta = await stand.lab.addHost();
  await joinServers(stand.client, [delta]);
  await stand.client.operate({ type: "cluster.clean", clusterId: scene.clusterId });
  await scene.shown("protected");
  const before = await serverProcesses();
  await scene.underLoad(10, () => addNode(stand.client, scene.clusterId, delta, { seconds: 300 }));
  await scene.shown("protected", ({ copies }) => copies[2]?.record === null);
  expect(await serverProcesses()).toEqual(before);
  expect((await cluster())?.failures).toEqual([]);
  for (const { name } of scene.clients)
    expect(await standings(name)).toEqual({ alpha: "newest", bravo: "current", delta: "absent" });
  await scene.expectNoLoss();
});

it.runIf(engines.includes("mariadb"))("MariaDB refuses a third copy", async () => {
  const request = { clusterId: scene.clusterId, resource: "Blog-Database", node: "delta" };
  await expect(stand.client.operate({ type: "database.add-standby", ...request })).rejects.toThrow(
    /already has two copies/,
  );
});

withPostgreSQL("Add Standby installs PostgreSQL and gives the node a copy that can take over", async () => {
  const before = await serverProcesses();
  await screen.shows("no copy", "database-node-without-copy");
  await scene.underLoad(10, async () => {
    await screen.press("Add Standby…", "Shop: ");
    await screen.commit("Add Standby");
    await until("a current copy", 120, async () => (await standings("Shop")).delta === "current");
  });
  expect(await serverProcesses()).toEqual(before);
  await screen.shows(/earlier data of delta is in .*\.original-/, "database-three-copies");
  await move("delta");
  await scene.clientOf("postgresql").write(10);
  await scene.expectNoLoss();
  await until("current standbys", 120, async () => (await standings("Shop")).alpha === "current");
  await move("alpha");
  await until("a current copy", 120, async () => (await standings("Shop")).delta === "current");
  const secret = await storedPassword(delta);
  const logs = ["sh", "-c", "journalctl; cat /var/log/pacemaker/* /var/log/postgresql/*; cibadmin --query"];
  for (const host of [delta, ...scene.nodes])
    expect((await host.exec(logs, { timeoutMs: 60_000 })).stdout.includes(secret)).toBe(false);
});

withPostgreSQL(
  "an evicted node loses slot, access and password, and keeps its data read-only (L5)",
  async () => {
    const old = await storedPassword(delta);
    await evictNode(stand.client, scene.clusterId, "delta", { seconds: 300 });

    const slots = () => asAdministrator(alpha, "postgresql", "select slot_name from pg_replication_slots");
    await until("the end of delta's slot", 30, async () => (await slots()).trim() === "understudy_1");
    await until("a new password on both nodes", 30, async () => {
      const [one, other] = await Promise.all(scene.nodes.map(storedPassword));
      return one !== old && one === other;
    });
    const rules = await scene.onNodes(["sh", "-c", "cat /etc/postgresql/*/main/pg_hba.conf"]);
    expect(rules.join()).not.toContain(delta.addresses.private);
    const login = (from: LabHost, address: string, password: string) =>
      from.run([
        "psql",
        "-Xw",
        `postgresql://understudy_replication:${password}@${address}/postgres`,
        "-c",
        "select",
      ]);
    const current = await storedPassword(alpha);
    await login(bravo, alpha.addresses.private, current);
    await expect(login(bravo, alpha.addresses.private, old)).rejects.toThrow(
      /password authentication failed/,
    );
    await expect(login(delta, alpha.addresses.private, current)).rejects.toThrow(/pg_hba.conf rejects/);

    expect(await delta.run(["ls", "/var/lib/understudy-databases"])).toBe("");
    await delta.run(["systemctl", "start", "postgresql"], { timeoutMs: 60_000 });
    await until(
      "the data on delta",
      30,
      async () => Number(await scene.askOn(delta, "postgresql", "select count(*) from orders")) > 10,
    );
    await expect(scene.askOn(delta, "postgresql", "insert into orders values (-1)")).rejects.toThrow(
      /read-only/,
    );
    await delta.crash();
  },
);

it.each([
  ["the cluster", { type: "cluster.maintenance" }],
  ["the standby's node", { type: "node.maintenance", node: "bravo" }],
] as const)("in maintenance of %s, commits go on while the standby is stopped", async (_of, request) => {
  const { clusterId } = scene;
  const stops = {
    postgresql: "pg_ctlcluster $(ls /etc/postgresql) main stop",
    mariadb: "mariadb-admin shutdown",
  };
  await scene.shown("protected");
  const { steps } = await stand.client.operate({ ...request, clusterId, on: true });
  try {
    expect(steps.at(-1)?.finding?.code).toBe("finding.database-paused");
    await scene.shown("alone");
    for (const engine of engines) await scene.nodes[1].run(["sh", "-ec", stops[engine]]);
    expect(await scene.each((client) => client.commitsWait())).not.toContain(true);
  } finally {
    await stand.client.operate({ ...request, clusterId, on: false });
  }
  await scene.shown("protected");
});

const pressInWarning = (name: RegExp) => screen.page.getByRole("button", { name }).first().click();

it("with only the outdated node left, the warning names the other, and no copy is preselected (L4)", async () => {
  await giveToAlpha();
  const { clusterId } = scene;
  await scene.each((client) => client.write(10));
  await bravo.unplug("private");
  await scene.shown("alone");
  await scene.each((client) => client.write(10));
  await stand.client.operate({
    type: "node.fence",
    clusterId,
    node: "alpha",
    action: "off",
    confirmName: "alpha",
    reason: "Burnt",
  });
  await bravo.plug("private");
  await scene.shown("no-primary");
  await open();
  await screen.shows(/waits for alpha, which has the newest data/, "database-waits-for-newest");
  await expect(evictNode(stand.client, clusterId, "alpha")).rejects.toThrow(/only current copy/);
  for (const [index] of engines.entries()) {
    await until("the next warning", 60, async () => {
      // The second database is folded below the first.
      const folded = screen.page.locator("[data-consequences]:not([open]) > summary");
      if ((await folded.count()) > 0) await folded.first().click({ timeout: 2000 });
      const buttons = screen.page.getByRole("button", { name: /Force Promotion/ });
      return (await buttons.count()) === engines.length - index;
    });
    await pressInWarning(/Force Promotion/);
    await screen.dialog.getByRole("button", { name: "Switch On alpha" }).waitFor();
    expect(await screen.dialog.locator("[data-copy=alpha]").textContent()).toMatch(/newest.*Served last/);
    const outdated = screen.dialog.getByRole("radio", { name: "bravo" });
    expect(await outdated.isChecked()).toBe(false);
    await outdated.check();
    await screen.dialog.getByRole("checkbox").check();
    await screen.commit("Use the Copy of bravo");
  }
  await scene.each(async (client) => expect((await client.takeLoss()).rows).toBeGreaterThan(0));
});

it("a replaced server blocks no commit, and gets its databases back from the warning (L5)", async () => {
  const { clusterId } = scene;
  await startAsNewMachine(alpha);
  await joinServer(stand.client, alpha);
  await stand.client.waitForState("the new server", 60, ({ servers }) =>
    Object.values(servers).some(
      (each) => each.hostname === "alpha" && each.connection === "connected" && each.report,
    ),
  );
  await open("/nodes/alpha");
  await chooseCommand(screen.page, "Action", /Replace Server/);
  await screen.dialog.getByLabel(/Type alpha/).fill("alpha");
  await screen.commit("Replace Server");

  for (const type of ["group.take-offline", "group.bring-online"] as const)
    for (const { name } of scene.clients)
      await stand.client.operate({ type, clusterId, group: `${name}-Replicas` });
  await scene.shown("alone", ({ copies }) => copies[0]?.record === null);
  await scene.each((client) => client.write(10));

  await open();
  await screen.shows(/alpha has no copy of/, "database-replaced-server");
  for (const [index] of engines.entries()) {
    await until(
      "the next warning",
      60,
      async () =>
        (await screen.page.getByRole("button", { name: /Add Standby/ }).count()) === engines.length - index,
    );
    await pressInWarning(/Add Standby/);
    await screen.commit("Add Standby");
  }
  await scene.shown("protected");
});

it("the replication follows its network to other addresses", async () => {
  const { clusterId } = scene;
  await stand.lab.addSpareNetwork();
  const interfaces = scene.nodes.map(({ name, addresses }) => ({
    node: name,
    adapter: "eth2",
    address: addresses.spare,
  }));
  const subnet = scene.nodes[0].addresses.spare.replace(/\d+$/, "0/24");
  const values = {
    name: "private",
    description: "",
    enabled: true,
    role: "private",
    subnet,
    interfaces,
  } as const;
  await changeDefinition(stand.client, clusterId, [{ type: "set-network", network: "private", ...values }], {
    seconds: 240,
  });
  for (const node of scene.nodes) await node.unplug("private");
  await scene.each((client) => client.write(10));
  await scene.shown("protected");
  await scene.expectEqualCopies();
});

async function expectOrdinaryDatabases(): Promise<void> {
  await scene.onNodes(["systemctl", "start", ...engines]);
  for (const node of scene.nodes)
    for (const engine of engines)
      await until(`a writable ${engine}`, 30, async () =>
        (
          await scene.askOn(
            node,
            engine,
            "insert into orders values (-5); delete from orders where id = -5 returning id",
          )
        ).includes("-5"),
      );
}

it("deleting a renamed database names the newest copy, and a node that was silent catches up (L5)", async () => {
  const { clusterId } = scene;
  await giveToAlpha();
  await scene.each((client) => client.write(10));
  await changeDefinition(
    stand.client,
    clusterId,
    scene.clients.map(({ name }) => ({ type: "rename", id: name, name: `${name}2` })),
  );
  await scene.shown("protected");
  await bravo.run(["systemctl", "stop", "understudy-agent"]);
  await until("a silent agent", 60, async () => (await cluster())?.nodes.bravo?.agent === "silent");
  for (const { name } of scene.clients) {
    await screen.press("Remove Database Replication…", `${name}2: `);
    await screen.dialog.getByText(/newest data of .* stays on alpha/).waitFor();
    await screen.commit("Delete Application");
  }
  await bravo.run(["systemctl", "start", "understudy-agent"]);
  await until(
    "the clean-up of bravo",
    90,
    async () => (await bravo.run(["ls", "/var/lib/understudy-databases"])) === "",
  );
  await expectOrdinaryDatabases();
  await scene.expectNoTraces();
});

it("a new set-up sets the former standby's copy aside (L4)", async () => {
  await scene.setUp({ setAside: true });
  await scene.shown("protected", ({ copies }) => Boolean(copies[1]?.report?.keptIn?.includes(".original-")));
  await scene.expectNoLoss();
});

it("erasing leaves empty databases that start", async () => {
  const { clusterId } = scene;
  for (const { name } of scene.clients) {
    const groups = (await cluster())?.applications[name]?.groups ?? [];
    await stand.client.operate(
      {
        type: "application.delete",
        clusterId,
        application: name,
        groups,
        data: "erase",
        confirmName: name,
        reason: "Done",
      },
      { seconds: 300 },
    );
  }
  await scene.onNodes(["systemctl", "start", ...engines]);
  await until("databases that answer", 30, () => scene.expectNoTraces().then(() => true));
  for (const node of scene.nodes)
    for (const engine of engines)
      await expect(scene.askOn(node, engine, "select 1")).rejects.toThrow(/database .shop./);
});

it("the nodes of a destroyed cluster keep writable databases", async () => {
  const { clusterId } = scene;
  await scene.each((client) => client.seed(scene.nodes[0]));
  await scene.setUp();
  await stand.client.operate(
    { type: "cluster.destroy", clusterId, confirmName: "databases", reason: "Done" },
    { seconds: 300 },
  );
  await expectOrdinaryDatabases();
  expect((await scene.onNodes(["ls", "/var/lib/understudy-databases"])).join("")).toBe("");
});
