// Runs alone: three hosts with their own kernel time out beside another such lab.

import { expect, it } from "vitest";
import { setDiskScene } from "@/e2e/disk-scene";
import type { StorageScreen } from "@/e2e/storage-screen";
import type { LabHost } from "@/lab/lab";
import { evictNode } from "@/lab/stand/cluster-commands";
import { findOwner, makeReplicatedDisk } from "@/lab/stand/disk-cluster";
import {
  configureJobs,
  restartAgentAndConsole,
  runningJob,
  shortenJobDeadlines,
} from "@/lab/stand/long-jobs";
import { makeCluster, type Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";

let stand: Stand;
let screen: StorageScreen;
let clusterId: string;

const mountPoint = "/srv/data";
const file = `${mountPoint}/orders`;
const resource = "Data-Files";
let farId: string;
let far: LabHost;
setDiskScene("sites", { servers: 3 }, async (scene) => {
  ({ stand, screen, clusterId } = scene);
  far = stand.lab.host("charlie");
  await Promise.all(stand.lab.hosts.map(shortenJobDeadlines));
  await makeReplicatedDisk(stand, {
    clusterId,
    name: "Data",
    device: "/dev/own0",
    mountPoint,
    fileSystem: "btrfs",
  });
  farId = (await makeCluster(stand, { name: "far", hosts: [far.name] })).id;
  await stand.client.operate({
    type: "shared-disk.create",
    clusterId: farId,
    name: "Data",
    device: "/dev/own0",
    mountPoint,
    reservePercent: 20,
  });
  for (const id of [clusterId, farId])
    await stand.client.operate({
      type: "application.add",
      clusterId: id,
      group: "Data",
      resources: [{ name: "Shop", type: "ocf:pacemaker:Dummy", parameters: { state: "/run/shop" } }],
    });
});

const image = `${mountPoint}/image`;
const checksumOn = (host: LabHost) => host.run(["sha256sum", image]);
const near = async () => (await findOwner(stand, mountPoint)).owner;
const serves = async (host: LabHost) => (await host.exec(["test", "-e", "/run/shop"])).code === 0;
const sendNow = (host: LabHost) =>
  host.run(["systemctl", "start", "understudy-job@update-remote-site"], { timeoutMs: 120_000 });
const act = async (action: string) => {
  await screen.press(`${action}…`);
  await screen.commit(action);
};
const choose = async (site: string, screenshot: string) => {
  await screen.dialog.getByRole("radio", { name: site }).check();
  await screen.dialog.getByLabel(/^I accept the loss/).check();
  await screen.shows(/^I accept the loss/, screenshot);
  await screen.commit(`Use the Copy of ${site}`);
};
const switchToFar = (force: boolean, seconds?: number) =>
  stand.client.operate(
    { type: "remote-site.switch", clusterId: farId, resource, force, reason: "Test" },
    { seconds },
  );
const keysOn = (host: LabHost) =>
  host.run(["sh", "-c", "cat /root/.ssh/authorized_keys 2>/dev/null || true"]);
const termOn = (host: LabHost) =>
  host.run(["sh", "-c", `cat ${mountPoint}/.snapshots/*.term`]).then(JSON.parse);

async function waitsForOther() {
  await stand.client.waitForState(
    "the site waits for the other",
    180,
    ({ clusters }) => clusters[farId]?.remoteLinks[0]?.isWaiting,
  );
  expect(await serves(far)).toBe(false);
}

it("sites are linked only if they reach each other, and then the standby's recovery point is shown", async () => {
  const standby = { clusterId: farId, resource };
  await expect(
    stand.client.operate({
      type: "remote-site.link",
      clusterId,
      resource,
      standby,
      everyMinutes: 5,
      confirmName: "far",
      reason: "Test",
    }),
  ).rejects.toThrow(/Connection refused/);
  expect(await keysOn(far)).not.toContain("rrsync");
  expect(await serves(far)).toBe(true);

  for (const host of stand.lab.hosts) await host.run(["systemctl", "enable", "--now", "ssh"]);
  await (await near()).writeFile(file, "1");
  await screen.create("New Remote Site…");
  await screen.dialog.getByLabel("Disk at the standby site").selectOption({ index: 1 });
  await screen.dialog.getByLabel("Minutes between copies").fill("10080");
  await screen.dialog.getByLabel("Type far").fill("far");
  await screen.commit("Link Sites");
  expect(await serves(far)).toBe(false);
  await expect(
    stand.client.operate({ type: "resource.bring-online", clusterId: farId, resource: "Shop" }),
  ).rejects.toThrow(/standby site/);
  expect(await keysOn(far)).toContain(
    `from="${stand.lab.host("alpha").addresses.public}",command="/usr/bin/rrsync`,
  );
  await sendNow(await near());
  await screen.shows(/^Recovery point/, "remote-site");
});

it("a rehearsal starts the standby's services on a fresh copy, and leaves the active site serving", async () => {
  await (await near()).writeFile(file, "2");
  await Promise.all([act("Rehearse Switch"), until("the standby's service runs", 120, () => serves(far))]);
  expect(await far.run(["cat", file])).toBe("2");
  expect([await serves(await near()), await serves(far)]).toEqual([true, false]);
  const [snapshot = ""] = /before-switch\S+/.exec(await far.run(["lvs", "Data"])) ?? [];
  expect(snapshot).toContain("before-switch");
  await expect(
    stand.client.operate({
      type: "snapshot.roll-back",
      clusterId: farId,
      resource,
      node: far.name,
      snapshot,
      reason: "Test",
    }),
  ).rejects.toThrow(/standby of another site/);
});

/** Returns the repair of the link. */
async function changeBehindSlowLink(sender: LabHost) {
  await sender.run(["dd", "if=/dev/urandom", `of=${image}`, "bs=1M", "count=16", "conv=fsync"]);
  const shape = (args: string) => sender.run(["tc", ...args.split(" ")]);
  await shape("qdisc add dev eth0 root handle 1: prio bands 4");
  await shape("qdisc add dev eth0 parent 1:4 netem rate 1mbit");
  await shape(
    `filter add dev eth0 parent 1: protocol ip u32 match ip dst ${far.addresses.public} flowid 1:4`,
  );
  return () => shape("qdisc del dev eth0 root");
}

it("a switch can be cancelled during its transfer, and the active site keeps serving", async () => {
  const sender = await near();
  const speedUp = await changeBehindSlowLink(sender);
  const cancel = async () => {
    await runningJob(sender, "snapshot.send");
    await screen.shows(/ of 16.* MiB$/, "site-transfer");
    await screen.dialog.getByRole("button", { name: "Cancel Operation" }).click();
  };
  await Promise.all([expect(act("Switch to far")).rejects.toThrow(/cancelled the transfer/), cancel()]);
  await speedUp();
  await screen.page.reload();
  expect([await serves(sender), await serves(far)]).toEqual([true, false]);
  expect(await termOn(sender)).toEqual({ term: 1, role: "active" });
});

it("a switch over a slow link survives restarts of agent and console, loses nothing, and the copies then go the other way", async () => {
  await expect(switchToFar(true)).rejects.toThrow(/still serves/);
  await (await near()).writeFile(file, "3");
  const sender = await near();
  const speedUp = await changeBehindSlowLink(sender);
  const interrupt = async () => {
    const unit = await runningJob(sender, "snapshot.send");
    await restartAgentAndConsole(stand, sender);
    await sender.run(["systemctl", "is-active", unit]);
    await speedUp();
  };
  await Promise.all([act("Switch to far"), interrupt()]);
  expect(await checksumOn(far)).toBe(await checksumOn(sender));
  expect(await far.run(["cat", file])).toBe("3");
  expect([await serves(await near()), await serves(far)]).toEqual([false, true]);
  expect([await termOn(await near()), await termOn(far)]).toEqual([
    { term: 1, role: "standby" },
    { term: 2, role: "active" },
  ]);
  await far.writeFile(file, "4");
  await act("Rehearse Switch");
  expect(await (await near()).run(["cat", file])).toBe("4");
});

it("after a start of its cluster, the active site serves once the other has confirmed, or a person has chosen it", async () => {
  const standbys = stand.lab.hosts.filter(({ name }) => name !== far.name);
  const setSsh = (verb: string) => Promise.all(standbys.map((host) => host.run(["systemctl", verb, "ssh"])));
  const restart = async () => {
    await far.run(["systemctl", "stop", "pacemaker"], { timeoutMs: 90_000 });
    await far.run(["systemctl", "start", "pacemaker"], { timeoutMs: 90_000 });
  };
  await restart();
  await until("the site serves again", 120, () => serves(far));
  await setSsh("stop");
  await restart();
  await waitsForOther();
  await switchToFar(true, 300);
  expect(await serves(far)).toBe(true);
  await setSsh("start");
});

it("a lost site is taken over from the last copy on a stalled disk, through restarts of agent and console", async () => {
  await far.run(["dd", "if=/dev/urandom", `of=${image}`, "bs=1M", "count=16", "conv=fsync"]);
  // Without the record of the last copy, the next is due.
  await far.run(["rm", "-r", "/var/lib/understudy/disk-jobs"]);
  const receivedAt = async () => (await stand.client.state()).clusters[clusterId]?.remoteLinks[0]?.receivedAt;
  const former = await receivedAt();
  await sendNow(far);
  // An acceptance in the dialog holds only for the recovery point that it names.
  await until("the console knows of that copy", 60, async () => (await receivedAt()) !== former);
  const checksum = await checksumOn(far);
  await far.writeFile(file, "5, never sent");
  await far.run(["sync"]);
  await far.crash();
  await screen.press("Choose Active Site…");
  const host = await near();
  expect(await checksumOn(host)).not.toBe(checksum);
  await configureJobs(host, `ExecStartPre=fsfreeze --freeze ${mountPoint}`);
  const interrupt = async () => {
    const unit = await runningJob(host, "remote-site.apply-copy");
    await configureJobs(host, "");
    await restartAgentAndConsole(stand, host);
    await stand.client.waitForState(
      "the console sees the site",
      90,
      ({ clusters }) => clusters[clusterId]?.seenBy,
    );
    await host.run(["systemctl", "is-active", unit]);
    await host.run(["fsfreeze", "--unfreeze", mountPoint]);
  };
  await Promise.all([choose("disks", "site-lost"), interrupt()]);
  expect(await serves(host)).toBe(true);
  expect(await checksumOn(host)).toBe(checksum);
});

it("the lost site does not serve when it returns, and becomes the standby", async () => {
  await far.start();
  await waitsForOther();
  await until("the console takes its service offline too", 60, async () =>
    /Stopped/.test((await far.exec(["crm_resource", "-r", "Shop", "--meta", "-g", "target-role"])).stdout),
  );
  expect(await far.run(["journalctl", "--boot", "--unit=pacemaker"])).not.toMatch(/start operation for Shop/);
  await stand.client.waitForState("that operation has ended", 60, ({ operations }) =>
    Object.values(operations).every(({ state }) => state !== "accepted" && state !== "running"),
  );
  await screen.shows(/Both sites of .* count as active/, "both-sites-active");
  await expect(switchToFar(false)).rejects.toThrow(/became active after far/);
  expect(await serves(await near())).toBe(true);
  const { lastChanged } = await stand.client.call("readNewestSiteFiles", {
    params: { id: farId, name: resource },
  });
  expect(lastChanged?.[0]).toEqual({
    path: "orders",
    at: 1000 * Number(await far.run(["stat", "--format=%Y", file])),
  });
  await screen.press("Choose Active Site…");
  for (const site of ["disks", "far"]) {
    const facts = () => screen.dialog.locator(`[data-copy=${site}]`).textContent();
    await expect.poll(facts, { timeout: 60_000 }).toMatch(/Last written.*· orders/);
    expect(await facts()).not.toContain(".snapshots");
  }
  await choose("disks", "choose-site");
  expect(await serves(far)).toBe(false);
  expect(await (await near()).run(["cat", file])).toBe("4");
});

it("its own files outlast the next copy and a rehearsal, until they are discarded (L4)", async () => {
  await screen.shows(/moves them aside/, "site-files-in-place");
  await act("Rehearse Switch");
  const kept = ["sh", "-c", `cat ${mountPoint}/.snapshots/kept-*/orders`];
  expect([await far.run(["cat", file]), await far.run(kept)]).toEqual(["4", "5, never sent"]);
  await screen.shows(/snapshots\/kept-/, "site-files-kept");
  await act("Discard Kept Files");
  await expect(far.run(kept)).rejects.toThrow(/No such file/);
});

it("an evicted node loses its key at the other site (L5)", async () => {
  const { standby } = await findOwner(stand, mountPoint);
  const key = (await standby.run(["sh", "-c", "cat /etc/understudy/ssh/*.pub"])).trim();
  expect(await keysOn(far)).toContain(key);
  const node = standby.name;
  await evictNode(stand.client, clusterId, node, { seconds: 300 });
  expect(await keysOn(far)).not.toContain(key);
  expect(await keysOn(far)).toContain("rrsync");
  expect(await standby.run(["ls", "/etc/understudy/ssh"])).toBe("");
});

it("destroying one cluster ends the link at both ends (L5)", async () => {
  await stand.client.operate(
    { type: "cluster.destroy", clusterId: farId, confirmName: "far", reason: "Test" },
    { seconds: 300 },
  );
  for (const host of stand.lab.hosts) {
    expect(await keysOn(host)).not.toContain("rrsync");
    expect(await host.run(["ls", "/etc/understudy/ssh"])).toBe("");
  }
  await stand.client.waitForState(
    "the link is gone",
    30,
    ({ clusters }) => clusters[clusterId]?.remoteLinks.length === 0,
  );
});
