// Long test: it installs and runs real applications on its hosts.
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { openStorageScreen, type StorageScreen } from "@/e2e/storage-screen";
import { DatabaseScene, engines } from "@/features/database-replication/testing/database-scene";
import type { LabHost } from "@/lab/lab";
import { openStand, type Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";

vi.setConfig({ testTimeout: 900_000, hookTimeout: 900_000 });
let stand: Stand;
let scene: DatabaseScene;
let screen: StorageScreen;
let bravo: LabHost;

beforeAll(async () => {
  stand = await openStand({ name: `database-deletion-${process.pid}`, servers: 3 });
  scene = new DatabaseScene(stand);
  [, bravo] = scene.nodes;
  await scene.install();
  await scene.setUp();
  screen = await openStorageScreen(stand, scene.clusterId);
});
afterAll(async () => {
  await screen?.close();
  await stand?.close();
});

const cluster = async () => (await stand.client.state()).clusters[scene.clusterId];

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
  await scene.each((client) => client.write(10));
  await stand.client.operate({
    type: "configuration.change",
    clusterId,
    expectedRevision: (await cluster())?.revision ?? 0,
    edits: scene.clients.map(({ name }) => ({ type: "rename", id: name, name: `${name}2` })),
  });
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
