import { seen } from "@/e2e/seen";
import { expect } from "@/e2e/stand";
import { CLICKS, isServed, others, served, test } from "@/e2e/trio";
import { until } from "@/lab/stand/until";
import { fetchPage } from "@/lab/stand/web-page";

/**
 * Broken situations, cured from the dashboard in at most three clicks, guided only by the screen. Physical work, such as
 * repairing a file, is done on the host after the screen has asked for it. Crashed nodes are in crashed-nodes.e2e.ts.
 */

test("both standbys are paused", async ({ signedIn: page, stand, trio, person }) => {
  const owner = await served(trio.address);
  const standbys = others(owner);
  for (const node of standbys) await stand.client.operate({ type: "node.pause", clusterId: trio.id, node });

  await person.open(stand.console.url);
  const item = person.item("group-no-standby:Web");
  for (const node of standbys) await expect(item).toContainText(node, { timeout: 30_000 });
  await seen(page, "no-standby");
  await person.cure("group-no-standby:Web", "resume");
  const done = page.getByRole("dialog").locator("[data-operation=succeeded]");
  await expect(done).toBeVisible({ timeout: 60_000 });
  // One standby is enough, so the other node stays paused.
  await expect(item).toBeHidden({ timeout: 30_000 });
  person.hasClickedAtMost(CLICKS);
  const [resumed = ""] = Object.values((await stand.client.state()).clusters[trio.id]?.nodes ?? {})
    .filter(({ name, state }) => name !== owner && state === "up")
    .map(({ name }) => name);
  await stand.client.operate({ type: "group.move", clusterId: trio.id, group: "Web", node: resumed });
  expect(await isServed(stand, trio, "alpha")).toBe(resumed);
  for (const node of standbys.filter((each) => each !== resumed))
    await stand.client.operate({ type: "node.resume", clusterId: trio.id, node });
});

test("on a phone: two nodes stopped and the cluster lost its quorum", async ({
  signedIn: page,
  stand,
  trio,
  person,
}) => {
  test.setTimeout(240_000);
  await page.setViewportSize({ width: 390, height: 844 });
  const stopped = others(await served(trio.address));
  for (const name of stopped)
    await stand.lab.host(name).run(["systemctl", "stop", "corosync"], { timeoutMs: 60_000 });
  await until("nobody serves Web", 60, async () => (await fetchPage(trio.address)) === undefined);

  await person.open(stand.console.url);
  await expect(person.item("quorum-lost:trio")).toBeVisible({ timeout: 30_000 });
  await seen(page, "quorum-lost");
  await person.cure("quorum-lost:trio", "start-service");
  await isServed(stand, trio, stopped[0]);
  person.hasClickedAtMost(CLICKS);
  for (const node of stopped)
    if ((await stand.lab.host(node).exec(["systemctl", "is-active", "pacemaker"])).code !== 0)
      await stand.client.operate({ type: "node.start-service", clusterId: trio.id, node });
});

test("the disk of the owner is full", async ({ stand, trio, person, signedIn: page }) => {
  const owner = await served(trio.address);
  const host = stand.lab.host(owner);
  await host.run(["dd", "if=/dev/zero", "of=/var/tmp/dump", "bs=1M", "count=96"]);
  await host.fillDisk(true);
  try {
    await person.open(stand.console.url);
    await person.cure(`disk-full:${owner}`, "drain", 90);
    await person.click(page.getByRole("dialog").getByRole("button", { name: "Drain node" }));
    await until("another node serves it", 60, async () => (await served(trio.address)) !== owner);
    await isServed(stand, trio, others(owner)[0]);
    person.hasClickedAtMost(CLICKS);
  } finally {
    await host.fillDisk(false);
    await host.run(["rm", "/var/tmp/dump"]);
  }
  await stand.client.operate({ type: "node.resume", clusterId: trio.id, node: owner });
});

test("the agent of the owner is dead: the screen says what to start, and follows", async ({
  stand,
  trio,
  person,
}) => {
  const owner = await served(trio.address);
  const host = stand.lab.host(owner);
  await host.run(["systemctl", "stop", "understudy-agent"]);
  await person.open(stand.console.url);
  const item = person.item(`agent-silent:${owner}`);
  await expect(item).toContainText("understudy-agent", { timeout: 60_000 });
  expect(await served(trio.address)).toBe(owner);
  await host.run(["systemctl", "start", "understudy-agent"]);
  await expect(item).toBeHidden({ timeout: 30_000 });
  expect(await isServed(stand, trio, owner)).toBe(owner);
});

test("another machine has the group's address", async ({ signedIn: page, stand, trio, person }) => {
  const owner = await served(trio.address);
  const stranger = stand.lab.host("delta");
  const address = (what: "add" | "del") =>
    stranger.run(["ip", "address", what, `${trio.address}/24`, "dev", "eth0"]);
  await address("add");
  await person.open(stand.console.url);
  const item = person.item("address-taken:Web-Address");
  await expect(item).toContainText(trio.address, { timeout: 90_000 });
  await seen(page, "address-taken");
  await address("del");
  await expect(item).toBeHidden({ timeout: 90_000 });
  expect(await isServed(stand, trio, owner)).toBe(owner);
});
