// Long test: it installs and runs real applications on its hosts.
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { chooseCommand } from "@/e2e/menus";
import { openStorageScreen, type StorageScreen } from "@/e2e/storage-screen";
import { DatabaseScene, engines } from "@/features/database-replication/testing/database-scene";
import type { LabHost } from "@/lab/lab";
import { joinServer } from "@/lab/stand/join-servers";
import { startAsNewMachine } from "@/lab/stand/new-machine";
import { openStand, type Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";

vi.setConfig({ testTimeout: 900_000, hookTimeout: 900_000 });
let stand: Stand;
let scene: DatabaseScene;
let screen: StorageScreen;
let alpha: LabHost;
let bravo: LabHost;

beforeAll(async () => {
  stand = await openStand({ name: `database-loss-${process.pid}`, servers: 3 });
  scene = new DatabaseScene(stand);
  [alpha, bravo] = scene.nodes;
  await scene.install();
  await scene.setUp();
  screen = await openStorageScreen(stand, scene.clusterId);
});
afterAll(async () => {
  await screen?.close();
  await stand?.close();
});

const open = (path = "") => screen.page.goto(`${stand.console.url}/clusters/${scene.clusterId}${path}`);
const pressInWarning = (name: RegExp) => screen.page.getByRole("button", { name }).first().click();

it("with only the outdated node left, the warning names the other, and no copy is preselected (L4)", async () => {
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
  await expect(
    stand.client.operate({
      type: "node.evict",
      clusterId,
      node: "alpha",
      confirmName: "alpha",
      reason: "Burnt",
    }),
  ).rejects.toThrow(/only current copy/);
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
  await startAsNewMachine(stand.lab, alpha);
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
  await scene.underLoad(10, async () => {
    await bravo.crash();
    await scene.settled(alpha);
  });
  await scene.expectNoLoss();
});
