import { afterAll, beforeAll, expect, it } from "vitest";
import { installedVersion, offerUpdates } from "@/lab/stand/offer-updates";
import { OutageProbe } from "@/lab/stand/outage-probe";
import { makeWebCluster, openStand, type Stand, type WebCluster } from "@/lab/stand/stand";

/** The first restarts Corosync. The second asks for a restart of the server, as a new kernel does. */
const packages = ["corosync", "libqb100"];
const nodes = ["alpha", "bravo"];
const MOVE_DEADLINE_MS = 20_000;

let stand: Stand;
let cluster: WebCluster;
beforeAll(async () => {
  stand = await openStand({ name: `patching-${process.pid}`, servers: 2 });
  cluster = await makeWebCluster(stand, { name: "webpair", hosts: nodes });
});
afterAll(() => stand?.close());

const now = async () => (await stand.client.state()).clusters[cluster.id];
const bootOf = (node: string) => stand.lab.host(node).run(["cat", "/proc/sys/kernel/random/boot_id"]);
const versionsOf = (node: string) =>
  Promise.all(packages.map((name) => installedVersion(stand.lab.host(node), name)));

it("two outdated servers are updated and restarted while the other one serves the clients", async () => {
  for (const node of nodes) {
    await offerUpdates(stand.lab.host(node), packages.slice(0, 1));
    await offerUpdates(stand.lab.host(node), packages.slice(1), "#!/bin/sh\ntouch /run/reboot-required\n");
  }
  const { nodes: checked } = await stand.client.call("checkUpdates", { params: { id: cluster.id } });
  for (const { updates, problem } of checked) {
    expect(problem).toBeNull();
    expect(updates).toMatchObject({ refreshed: true, restart: null });
    expect(updates?.packages.map(({ name }) => name).sort()).toEqual(packages);
    expect(updates?.packages.every(({ to, security }) => security && to.endsWith("+newer"))).toBe(true);
  }
  const owner = (await now())?.groups.Web?.owner;
  const boots = await Promise.all(nodes.map(bootOf));
  const probe = new OutageProbe(cluster.address);
  const { steps } = await stand.client.operate(
    { type: "cluster.update-servers", clusterId: cluster.id, updates: "security" },
    { seconds: 240 },
  );
  expect((await probe.end()).outageMs).toBeLessThan(MOVE_DEADLINE_MS);
  const servedSince = (at: number | null) => probe.servedSince((at ?? 0) - performance.timeOrigin);
  const whileAway = steps.filter(({ title }) => /^step\.(install-updates|restart-server)$/.test(title.code));
  expect(whileAway).toHaveLength(4);
  for (const { title, startedAt, endedAt } of whileAway)
    expect(servedSince(startedAt), title.fallback).toBeGreaterThan(servedSince(endedAt));
  for (const node of nodes)
    for (const version of await versionsOf(node)) expect(version).toMatch(/^installed .*\+newer$/);
  for (const [i, boot] of (await Promise.all(nodes.map(bootOf))).entries()) expect(boot).not.toBe(boots[i]);
  expect(await now()).toMatchObject({ state: "up", groups: { Web: { owner } }, fencing: { history: [] } });
}, 300_000);

it("a failed installation stops the update: the node stays drained, and the other one is untouched", async () => {
  const owner = (await now())?.groups.Web?.owner ?? "";
  const standby = nodes.find((node) => node !== owner) ?? "";
  const failing = ["xsltproc"];
  for (const node of nodes) await offerUpdates(stand.lab.host(node), failing, "#!/bin/sh\nexit 1\n");
  const run = stand.client.operate(
    { type: "cluster.update-servers", clusterId: cluster.id, updates: "all" },
    { seconds: 120 },
  );
  await expect(run).rejects.toMatchObject({
    problem: {
      code: "patching.not-installed",
      detail: { node: standby },
      params: { said: "dpkg: error processing package xsltproc (--configure):" },
    },
  });
  await stand.client.waitForState("the standby is drained", 10, ({ clusters }) => {
    return clusters[cluster.id]?.nodes[standby]?.state === "paused";
  });
  expect((await now())?.groups.Web).toMatchObject({ state: "online", owner });
  expect(await installedVersion(stand.lab.host(owner), "xsltproc")).not.toContain("+newer");

  const again = stand.client.operate({
    type: "cluster.update-servers",
    clusterId: cluster.id,
    updates: "all",
  });
  await expect(again).rejects.toMatchObject({ problem: { code: "patching.node-paused" } });
}, 180_000);
