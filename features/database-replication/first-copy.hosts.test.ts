import { randomUUID } from "node:crypto";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { openStorageScreen, type StorageScreen } from "@/e2e/storage-screen";
import type { Engine } from "@/features/database-replication/protocol";
import { asAdministrator } from "@/features/database-replication/testing/database-client";
import {
  creationOf,
  DatabaseScene,
  databaseLab,
  engines,
} from "@/features/database-replication/testing/database-scene";
import { pastScript } from "@/lab/database-pasts/past";
import type { LabHost } from "@/lab/lab";
import { restartAgentAndConsole, shortenJobDeadlines } from "@/lab/stand/long-jobs";
import { openStand, type Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";

vi.setConfig({ testTimeout: 900_000 });
let stand: Stand;
let scene: DatabaseScene;
let screen: StorageScreen;
let alpha: LabHost;
let bravo: LabHost;

beforeAll(async () => {
  stand = await openStand({ name: `first-copy-${process.pid}`, ...databaseLab });
  scene = new DatabaseScene(stand);
  [alpha, bravo] = scene.nodes;
  await scene.install();
  await shortenJobDeadlines(bravo);
  screen = await openStorageScreen(stand, scene.clusterId);
});
afterAll(async () => {
  await screen?.close();
  await stand?.close();
});

const dialects = {
  postgresql: {
    port: 5432,
    rows: "generate_series(1, 50000) seq",
    checksum: "select md5(string_agg(t, '' order by t)) from bulk",
  },
  mariadb: { port: 3306, rows: "seq_1_to_50000", checksum: "checksum table bulk" },
};
const withPostgreSQL = it.runIf(engines.includes("postgresql"));
const sh = (host: LabHost, engine: Engine, script: string) =>
  host.run(["sh", "-ec", pastScript(engine, script)], { timeoutMs: 120_000 });
const open = (path = "") => screen.page.goto(`${stand.console.url}/clusters/${scene.clusterId}${path}`);
const operation = (id: string) => stand.client.call("getOperation", { params: { id } });
const ended = (id: string) =>
  until("the operation's end", 300, async () => {
    const now = await operation(id);
    return now.state !== "running" && now.state !== "accepted" && now;
  });

async function copiedMoreThan(id: string, bytes: number): Promise<number> {
  const seen = await until("progress", 240, async () => {
    const { steps, ...now } = await operation(id);
    const problem = "problem" in now ? now.problem : null;
    const done =
      steps.findLast(({ title }) => title.code === "step.copy-database")?.progress?.bytes?.done ?? 0;
    return (problem || done > bytes) && { problem, done };
  });
  expect(seen.problem).toBeNull();
  return seen.done;
}

/** Only large packets count, so that logins stay quick. */
const slowLink = (port: number) =>
  alpha.run([
    "nft",
    `add table ip slow; add chain ip slow out { type filter hook output priority 0; }
    ${["sport", "dport"].map((end) => `add rule ip slow out tcp ${end} ${port} meta length > 1400 limit rate over 300 kbytes/second drop`).join("\n")}`,
  ]);

withPostgreSQL("with a second instance, the dialog preselects none", async () => {
  await sh(alpha, "postgresql", "pg_createcluster $version library -- --no-sync");
  await screen.create("New Replicated Database…");
  await screen.dialog.getByLabel("Address for clients").fill(scene.clientOf("postgresql").address);
  await screen.dialog
    .getByRole("option", { name: /library, port 5433/ })
    .waitFor({ state: "attached", timeout: 120_000 });
  const button = screen.dialog.getByRole("button", { name: "Set Up Replication" });
  expect(await button.isDisabled()).toBe(true);
  await screen.dialog.getByLabel("Instance").selectOption({ index: 2 });
  await screen.shows(/listen on all addresses/, "database-instances");
  await sh(alpha, "postgresql", "pg_dropcluster $version library");
  await open("/storage");
});

it.each(engines)(
  "a slow first copy of %s survives restarts of agents and console, and can be cancelled (L6)",
  async (engine) => {
    const client = scene.clientOf(engine);
    const { clusterId } = scene;
    const { port, rows, checksum } = dialects[engine];
    const restartsLeaveItRunning = async (id: string) => {
      const before = await copiedMoreThan(id, 100_000);
      const copier = () => bravo.run(["cat", `/run/understudy-databases/${engine}.pid`]);
      const pid = await copier();
      await alpha.run(["systemctl", "restart", "understudy-agent"]);
      await restartAgentAndConsole(stand, bravo);
      await client.write(5);
      await copiedMoreThan(id, before);
      expect(await copier()).toBe(pid);
    };
    await scene.askOn(
      alpha,
      engine,
      `create table bulk as select repeat(md5(concat(seq)), 30) t from ${rows}`,
    );
    await sh(bravo, engine, "touch $data/former");
    await slowLink(port);

    const [first, second] = [randomUUID(), randomUUID()];
    await stand.client.call("requestOperation", { body: { id: first, ...creationOf(client, clusterId) } });
    await restartsLeaveItRunning(first);
    await open("/storage");
    await screen.shows(/bravo has copied .* of about/, `database-copying-${engine}`);
    await stand.client.call("cancelOperation", { params: { id: first } });
    expect(await ended(first)).toMatchObject({ problem: { code: "cancelled.database-copy" } });
    await sh(bravo, engine, "test -e $data/former");
    await stand.client.waitForState("a single copy", 60, ({ clusters }) =>
      clusters[clusterId]?.databases.some(
        (each) =>
          each.engine === engine &&
          each.copies[0]?.record?.members.length === 1 &&
          each.copies[1]?.record === null,
      ),
    );

    await stand.client.call("requestOperation", {
      body: {
        id: second,
        type: "database.add-standby",
        clusterId,
        resource: `${client.name}-Database`,
        node: "bravo",
      },
    });
    await restartsLeaveItRunning(second);
    await alpha.run(["nft", "delete table ip slow"]);
    expect(await ended(second)).toMatchObject({ state: "succeeded" });
    expect(await scene.askOn(bravo, engine, checksum)).toBe(await scene.askOn(alpha, engine, checksum));
    expect((await stand.client.state()).clusters[clusterId]?.failures).toEqual([]);
  },
);

withPostgreSQL(
  "a setting that changes later is named with its file, and its button repairs it (L2)",
  async () => {
    await scene.shown("protected");
    await sh(alpha, "postgresql", "system 'synchronous_commit = off'");
    await bravo.run(["systemctl", "enable", "postgresql"]);
    const cookie = (value: string) =>
      screen.page.context().addCookies([{ name: "understudy-language", value, url: stand.console.url }]);
    await cookie("zh");
    await open("/storage");
    await screen.shows(/synchronous_commit 为 off/, "database-hazards-chinese");
    await cookie("en");
    await open();
    await screen.page
      .getByRole("button", { name: /Repair Database/ })
      .first()
      .click();
    await screen.dialog.getByText(/synchronous_commit is off on alpha.*postgresql.auto.conf/).waitFor();
    await screen.dialog.getByText(/enabled at boot on bravo/).waitFor();
    await screen.commit("Repair");
    await scene.shown("protected", ({ copies }) =>
      copies.every(({ report }) => report?.hazards?.length === 0),
    );
    expect((await asAdministrator(alpha, "postgresql", "show synchronous_commit")).trim()).toBe("on");
  },
);

withPostgreSQL("a group whose database does not listen at its address is not online", async () => {
  const { clusterId } = scene;
  await scene.shown("protected");
  await sh(alpha, "postgresql", `line "listen_addresses = 'localhost,${alpha.addresses.private}'"`);
  for (const type of ["group.take-offline", "group.bring-online"] as const)
    await stand.client.operate({ type, clusterId, group: "Shop-Replicas" });
  await stand.client.waitForState("a failed group", 120, ({ clusters }) => {
    const { groups, databases = [] } = clusters[clusterId] ?? {};
    return groups?.Shop?.state === "failed" && JSON.stringify(databases).includes("not-listening");
  });
});
