import { applyCure } from "@/e2e/apply-cure";
import { seenInEveryLook } from "@/e2e/every-look";
import { chooseCommand } from "@/e2e/menus";
import { operationSucceeds } from "@/e2e/operation-succeeds";
import { seen } from "@/e2e/seen";
import { commitDangerous, expect, test } from "@/e2e/stand";
import {
  isSbdActive,
  ownerAndOther,
  printEngineLogs,
  watchdogFilesOf,
} from "@/features/watchdog-fencing/testing/node-facts";
import { addConsoleMachine, bootIdOf } from "@/lab/stand/console-machine";
import { diskNodes, diskTiming, waitSettled } from "@/lab/stand/disk-cluster";
import { joinServers } from "@/lab/stand/join-servers";
import { nginxPid } from "@/lab/stand/nginx";
import { makeWebCluster } from "@/lab/stand/stand";
import { priorityOf } from "@/lab/stand/unit-priority";
import { servedBy } from "@/lab/stand/web-page";

test.use({ standName: "watchdog", labOptions: { servers: 2, kernel: "uml", memoryMiB: 1024 } });

const SLOW = { timeout: 120_000 };

test.afterEach(async ({ stand }, { status }) => {
  if (status !== "passed") await printEngineLogs(stand.lab.hosts);
});

test("two servers without a fence device fail over with the console's machine as witness", async ({
  signedIn: page,
  stand,
}) => {
  test.setTimeout(1_200_000);
  const { lab, client } = stand;
  const nodes = lab.hosts;
  const dialog = page.getByRole("dialog");
  const webServers = () => Promise.all(nodes.map((host) => nginxPid(host)));
  for (const host of nodes) {
    await host.run(["rm", "/etc/modules-load.d/lab.conf"]);
    await host.run(["modprobe", "--remove", "softdog"]);
  }
  await lab.host("bravo").run(["dpkg", "--purge", "sbd"], { timeoutMs: SLOW.timeout });
  const { id: clusterId, address } = await makeWebCluster(stand, {
    name: "pair",
    hosts: diskNodes,
    timing: diskTiming,
    isUnfenced: true,
  });
  const witness = await addConsoleMachine(lab);
  const url = `${stand.console.url}/clusters/${clusterId}`;
  const witnessIs = (state: string) =>
    client.waitForState(
      `the witness is ${state}`,
      120,
      ({ clusters }) => clusters[clusterId]?.witness?.state === state,
    );

  await test.step("two machines alone are refused, with the reason and the smallest addition", async () => {
    await page.goto(url);
    await page.getByRole("button", { name: "Watchdog Fencing…" }).click();
    await expect(dialog).toContainText("Two machines alone cannot fail over data safely");
    await expect(dialog).toContainText("has no connected agent", SLOW);
    await expect(dialog.getByRole("button", { name: "Switch On" })).toBeDisabled();
    await seen(page, "two-machines");
  });

  await test.step("one click adds the witness, sbd and softdog while the service runs", async () => {
    await dialog.getByRole("button", { name: "Join the Console's Machine" }).click();
    await expect(dialog.locator("[data-join-line]")).toBeVisible();
    await joinServers(client, [witness]);
    const running = await webServers();
    await dialog.getByRole("button", { name: "Switch On" }).click(SLOW);
    await operationSucceeds(dialog, 400_000);
    await seen(page, "switched-on");
    expect(await webServers()).toEqual(running);
    expect(await Promise.all(nodes.map(isSbdActive))).toEqual([true, true]);
    expect(await witness.run(["corosync-qnetd-tool", "-l"])).toContain("pair");
    await expect(page.locator("main [data-watchdog=up]")).toBeAttached(SLOW);
    await seenInEveryLook(page, { armed: url });
  });

  await test.step("Corosync cannot keep a node's only processor from the witness's client", async () => {
    for (const host of nodes)
      for (const unit of ["corosync", "corosync-qdevice"])
        expect(await priorityOf(host, unit), `${unit} on ${host.name}`).toBe("RR 99");
  });

  await test.step("a client that has lost its priority needs attention, until it has it again", async () => {
    const bravo = lab.host("bravo");
    const pid = (
      await bravo.run(["systemctl", "show", "--value", "-p", "MainPID", "corosync-qdevice"])
    ).trim();
    const warning = page
      .getByRole("main")
      .getByText(/bravo can lose the witness's vote/)
      .first();
    await bravo.run(["chrt", "--rr", "--pid", "98", pid]);
    await expect(warning).toBeVisible(SLOW);
    await seenInEveryLook(page, { "witness-low-priority": url });
    await bravo.run(["chrt", "--rr", "--pid", "99", pid]);
    await expect(warning).toBeHidden(SLOW);
  });

  await test.step("without the witness, a node cannot be stopped", async () => {
    await witness.run(["systemctl", "stop", "corosync-qnetd"]);
    await witnessIs("unreachable");
    await expect(
      client.operate({ type: "node.stop-service", clusterId, node: "bravo" }),
    ).rejects.toMatchObject({ problem: { code: "watchdog.needs-vote" } });
    await witness.run(["systemctl", "start", "corosync-qnetd"]);
    await witnessIs("up");
  });

  await test.step("a fenced owner resets itself, and returns with its watchdog", async () => {
    const [node, other] = await ownerAndOther(address);
    const boot = await bootIdOf(lab.host(node));
    await client.operate(
      { type: "node.fence", clusterId, node, action: "reboot", confirmName: node, reason: "test" },
      { seconds: 150 },
    );
    await servedBy(address, other, 90);
    await waitSettled(stand, clusterId);
    expect(await bootIdOf(lab.host(node))).not.toBe(boot);
    expect(await priorityOf(lab.host(node), "corosync-qdevice")).toBe("RR 99");
    await expect(page.locator("main [data-watchdog=up]")).toBeVisible(SLOW);
  });

  await test.step("a watchdog is never tested until it has reset its idle node, and one that fails is not used", async () => {
    const [owner, node] = await ownerAndOther(address);
    const host = lab.host(node);
    const line = page.locator("main [data-watchdog]");
    const testOf = (name: string) =>
      client.operate(
        { type: "watchdog-fencing.test", clusterId, node: name, confirmName: name },
        { seconds: 300 },
      );
    await expect(line).toContainText("Never tested on alpha, bravo");
    await expect(testOf(owner)).rejects.toMatchObject({ problem: { code: "watchdog.not-idle" } });
    const [running, boot] = [await nginxPid(lab.host(owner)), await bootIdOf(host)];

    await client.operate({ type: "node.stop-service", clusterId, node });
    await host.run(["modprobe", "--remove", "softdog"]);
    await host.run(["modprobe", "softdog", "soft_noboot=1"]);
    await expect(testOf(node)).rejects.toMatchObject({ problem: { code: "watchdog.none" } });
    expect([await bootIdOf(host), await isSbdActive(host)]).toEqual([boot, false]);

    await host.run(["modprobe", "--remove", "softdog"]);
    await page.goto(`${url}/nodes/${node}`);
    await chooseCommand(page, "Action", "Test Watchdog");
    await dialog.getByLabel(`Type ${node}`).fill(node);
    await seen(page, "test-watchdog");
    await dialog.getByRole("button", { name: "Reset the Server" }).click();
    await operationSucceeds(dialog, 300_000);
    await seen(page, "watchdog-tested");
    expect(await bootIdOf(host)).not.toBe(boot);
    expect(await nginxPid(lab.host(owner))).toBe(running);
    await waitSettled(stand, clusterId);
    await page.goto(url);
    await expect(line).toContainText(new RegExp(`Armed on all nodes.*Never tested on ${owner}:`), SLOW);
  });

  await test.step("an owner that is cut off while its controller hangs resets before the other takes over", async () => {
    const [node, other] = await ownerAndOther(address);
    const boot = await bootIdOf(lab.host(node));
    await lab.host(node).run(["pkill", "-STOP", "--full", "/pacemaker-controld$"]);
    await lab.partition([node]);
    await servedBy(address, other, 120);
    expect(await bootIdOf(lab.host(node))).not.toBe(boot);
    await lab.heal();
    await waitSettled(stand, clusterId);
  });

  await test.step("switching it off leaves nothing on the nodes", async () => {
    const running = await webServers();
    await chooseCommand(page, "Action", "Switch Watchdog Off");
    await dialog.getByRole("textbox", { name: /pair/ }).fill("pair");
    await dialog.getByRole("textbox", { name: /Why/ }).fill("test");
    await seen(page, "switch-off");
    await commitDangerous(dialog, "Switch Off", stand);
    await operationSucceeds(dialog, 300_000);
    expect(await webServers()).toEqual(running);
    expect(await Promise.all(nodes.map(isSbdActive))).toEqual([false, false]);
    expect(await Promise.all(nodes.map(watchdogFilesOf))).toEqual(["", ""]);
  });

  await test.step("Configure Quorum loads the software watchdog on a node that has none", async () => {
    const bravo = lab.host("bravo");
    await bravo.run(["modprobe", "--remove", "softdog"]);
    await bravo.run(["systemctl", "restart", "understudy-agent"]);
    await page.goto(url);
    await chooseCommand(page, "Action", "Configure Quorum…");
    await expect(dialog).toContainText("bravo have no watchdog", SLOW);
    await applyCure(dialog.getByRole("button", { name: "Load the software watchdog on bravo" }));
    expect(await bravo.run(["cat", "/proc/modules"])).toContain("softdog");
    await expect(dialog).not.toContainText("have no watchdog", SLOW);
  });
});
