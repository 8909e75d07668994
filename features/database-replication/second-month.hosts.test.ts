// Long test: it installs and runs real applications on its hosts.
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { chooseCommand } from "@/e2e/menus";
import { openStorageScreen, type StorageScreen } from "@/e2e/storage-screen";
import { asAdministrator } from "@/features/database-replication/testing/database-client";
import { DatabaseScene, engines } from "@/features/database-replication/testing/database-scene";
import type { LabHost } from "@/lab/lab";
import { joinServers } from "@/lab/stand/join-servers";
import { openStand, type Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";

vi.setConfig({ testTimeout: 900_000, hookTimeout: 900_000 });
let stand: Stand;
let scene: DatabaseScene;
let screen: StorageScreen;
let delta: LabHost;

beforeAll(async () => {
  stand = await openStand({ name: `database-nodes-${process.pid}`, servers: 4 });
  scene = new DatabaseScene(stand);
  delta = stand.lab.host("delta");
  await scene.install();
  await scene.setUp();
  screen = await openStorageScreen(stand, scene.clusterId);
});
afterAll(async () => {
  await screen?.close();
  await stand?.close();
});

const withPostgreSQL = it.runIf(engines.includes("postgresql"));
const open = (path: string) => screen.page.goto(`${stand.console.url}/clusters/${scene.clusterId}/${path}`);
const serverProcesses = () => scene.onNodes(["pgrep", "--oldest", "--exact", "postgres|mariadbd"]);
const storedPassword = async (node: LabHost): Promise<string> =>
  JSON.parse(await node.run(["cat", "/var/lib/understudy-databases/postgresql.json"])).password;
const standings = async (application: string) => {
  const { applications = {} } = (await stand.client.state()).clusters[scene.clusterId] ?? {};
  const copies = applications[application]?.dataSets[0]?.copies ?? [];
  return Object.fromEntries(copies.map(({ place, standing }) => [place, standing]));
};
const move = (node: string) =>
  stand.client.operate({ type: "group.move", clusterId: scene.clusterId, group: "Shop", node });

it("a third node joins under a writer, and the databases are not restarted (L5)", async () => {
  await joinServers(stand.client, [delta]);
  const before = await serverProcesses();
  await scene.underLoad(10, async () => {
    await open("nodes");
    await chooseCommand(screen.page, "File", /Add Node/);
    await screen.dialog.getByRole("radio", { name: "delta" }).check();
    const plug = screen.dialog.getByLabel(/power-switch/).first();
    await screen.dialog.getByRole("button", { name: "Next" }).click();
    await screen.dialog.getByRole("button", { name: "Next" }).click({ timeout: 120_000 });
    await plug.fill("delta");
    await screen.commit("Add");
  });
  await scene.shown("protected", ({ copies }) => copies[2]?.record === null);
  expect(await serverProcesses()).toEqual(before);
  expect((await stand.client.state()).clusters[scene.clusterId]?.failures).toEqual([]);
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
  await open("storage");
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
    const [alpha, bravo] = scene.nodes;
    const old = await storedPassword(delta);
    await open("nodes/delta");
    await chooseCommand(screen.page, "Action", /Evict/);
    await screen.dialog.getByLabel(/Type delta/).fill("delta");
    await screen.commit("Evict");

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
    await expect(login(delta, alpha.addresses.public, current)).rejects.toThrow(/pg_hba.conf rejects/);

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

withPostgreSQL("after an eviction the databases return from a power cut by themselves", async () => {
  await scene.each((client) => client.write(10));
  await Promise.all(scene.nodes.map((node) => node.crash()));
  await Promise.all(scene.nodes.map((node) => node.start()));
  await scene.settled(scene.nodes[0]);
  await scene.expectNoLoss();
});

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
  await stand.client.operate(
    {
      type: "configuration.change",
      clusterId,
      expectedRevision: (await stand.client.state()).clusters[clusterId]?.revision ?? 0,
      edits: [{ type: "set-network", network: "private", ...values }],
    },
    { seconds: 240 },
  );
  for (const node of scene.nodes) await node.unplug("private");
  await scene.each((client) => client.write(10));
  await scene.shown("protected");
  await scene.expectEqualCopies();
});
