// Runs alone: three hosts with their own kernel time out beside another such lab.

import { readFile } from "node:fs/promises";
import { expect, it } from "vitest";
import { setDiskScene } from "@/e2e/disk-scene";
import type { StorageScreen } from "@/e2e/storage-screen";
import { addNode, evictNode } from "@/lab/stand/cluster-commands";
import { crashUnderWriter } from "@/lab/stand/crash-under-writer";
import { diskNodes, findOwner, waitSettled } from "@/lab/stand/disk-cluster";
import type { Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";
import type { FileSystem } from "@/protocol/file-system";

const target = "iqn.2026-01.example.lab:array";
const chap = { user: "cluster", password: "s3cret#of=the$&array" };
const mountPoint = "/srv/shared";
let stand: Stand;
let screen: StorageScreen;
let clusterId: string;
const array = () => stand.lab.host("charlie");
const nodes = () => diskNodes.map((name) => stand.lab.host(name));
const lunId = "wwn-0x60000000000000000e00000000010001";
const tgtadm = (words: string) => array().run(["tgtadm", "--lld", "iscsi", ...words.split(" ")]);

setDiskScene("shared", { servers: 3 }, async (scene) => {
  ({ stand, screen, clusterId } = scene);
  for (const node of diskNodes) await nameInitiator(node, node);
  await array().run(["systemctl", "restart", "tgt"]);
  await tgtadm(`--mode target --op new --tid 1 --targetname ${target}`);
  await tgtadm("--mode logicalunit --op new --tid 1 --lun 1 --backing-store /dev/own0");
  await tgtadm(`--mode account --op new --user ${chap.user} --password ${chap.password}`);
  await tgtadm(`--mode account --op bind --tid 1 --user ${chap.user}`);
});

const connect = (change: object = {}) =>
  stand.client.operate({
    type: "iscsi.connect",
    clusterId,
    address: array().addresses.private,
    port: 3260,
    target: null,
    secrets: { chap },
    ...change,
  });
const create = (device: string, layout: "lvm" | "thin" | "plain" = "lvm", fileSystem: FileSystem = "ext4") =>
  stand.client.operate({
    type: "shared-disk.create",
    clusterId,
    name: "More",
    device,
    mountPoint: "/srv/more",
    layout,
    fileSystem,
    reservePercent: 0,
  });
const allow = (node: string) =>
  tgtadm(`--mode target --op bind --tid 1 --initiator-address ${stand.lab.host(node).addresses.private}`);
const nameInitiator = async (node: string, name: string) => {
  await stand.lab
    .host(node)
    .writeFile("/etc/iscsi/initiatorname.iscsi", `InitiatorName=iqn.2026-01.example.lab:${name}\n`);
  await stand.lab.host(node).run(["systemctl", "try-restart", "iscsid"]);
};
const expectNoLogin = async (hosts = nodes()) => {
  for (const host of hosts)
    for (const mode of ["session", "node"])
      expect((await host.exec(["iscsiadm", "--mode", mode])).stdout).toBe("");
};

it("a login that cannot work on every node names the cause and leaves nothing behind", async () => {
  await nameInitiator("bravo", "alpha");
  await expect(connect()).rejects.toThrow(/same initiator name/);
  await nameInitiator("bravo", "bravo");
  await expect(connect({ port: 3261 })).rejects.toThrow(/does not answer/);
  await expect(connect()).rejects.toThrow(/lists no target.*lab:alpha, .*lab:bravo/);
  await allow("alpha");
  await expect(connect({ secrets: { chap: { ...chap, password: "wrong-secret-1" } } })).rejects.toThrow(
    /CHAP/,
  );
  await expect(connect()).rejects.toThrow(/lab:bravo/);
  await expectNoLogin();
});

it("two different disks with the same path are refused, and are empty afterwards", async () => {
  await expect(create("/dev/ubdb", "plain")).rejects.toThrow(/Use \/dev\/disk\/by-id/);
  for (const [layout, fileSystem] of [
    ["lvm", "ext4"],
    ["thin", "xfs"],
    ["plain", "btrfs"],
  ] as const)
    await expect(create("/dev/own0", layout, fileSystem)).rejects.toThrow(/not the same disk/);
  for (const host of nodes()) await host.run(["cmp", "--bytes=1M", "/dev/own0", "/dev/zero"]);
});

it.each([
  ["plain", "xfs", "used"],
  ["lvm", "ext4", "used"],
  ["plain", "ext4", "made again with the same label"],
] as const)(
  "an undo leaves a %s disk with %s alone that was %s since (L8)",
  async (layout, fileSystem, change) => {
    const alpha = stand.lab.host("alpha");
    // The set-up fails, because each node has its own disk. This makes its rollback fail too.
    const name = layout === "lvm" ? "vgremove" : "wipefs";
    await alpha.run(["mv", `/usr/sbin/${name}`, "/root"]);
    const onlyLists = `#!/bin/sh\n[ "$1" = --noheadings ] && exec /root/${name} "$@"\n`;
    await alpha.writeFile(`/usr/sbin/${name}`, onlyLists, 0o755);
    await expect(create("/dev/own0", layout, fileSystem)).rejects.toThrow(/not the same disk/);
    await alpha.run(["mv", `/root/${name}`, "/usr/sbin"]);
    const volume = layout === "lvm" ? "/dev/More/data" : "/dev/own0";
    if (layout === "lvm") await alpha.run(["vgchange", "--activate", "y", "More"]);
    if (change === "used") {
      await alpha.run(["mount", volume, "/mnt"]);
      await alpha.writeFile("/mnt/file", "kept");
      await alpha.run(["umount", "/mnt"]);
    } else await alpha.run(["mkfs.ext4", "-qF", "-L", "More", volume]);
    await expect(
      stand.client.operate({ type: "cluster-disk.undo", clusterId, name: "More" }),
    ).rejects.toThrow(/was not erased/);
    expect(await alpha.run(["wipefs", volume])).toContain(fileSystem);
    if (layout === "lvm") await alpha.run(["vgremove", "--force", "More"]);
    await alpha.run(["dd", "if=/dev/zero", "of=/dev/own0", "bs=1M", "count=2", "conv=fsync"]);
  },
);

it("a LUN of an array becomes a disk that one node uses at a time", async () => {
  await tgtadm("--mode target --op bind --tid 1 --initiator-address ALL");
  await screen.openTab("Connections");
  await screen.press("Connect iSCSI Target…");
  await screen.dialog.getByLabel("IP address").fill(array().addresses.private);
  await screen.dialog.getByLabel("Second address").fill(array().addresses.public);
  await screen.dialog.getByLabel("CHAP user").fill(chap.user);
  await screen.dialog.getByLabel("CHAP secret").fill(chap.password);
  await screen.commit("Connect");
  await screen.openTab("Disks, Databases and Folders");
  await screen.create("New Cluster Disk…");
  await screen.press("New Shared Disk…");
  await screen.dialog.getByLabel("Empty disk").selectOption(lunId);
  await screen.commit("Create Disk");
  const { owner, standby } = await findOwner(stand, mountPoint);
  await screen.shows(`${standby.name}: reachable`, "shared-disk");
  await expect(standby.run(["vgchange", "--activate", "y", "Shared"])).rejects.toThrow(/system ID/);
  await expect(create(`/dev/disk/by-id/${lunId}`)).rejects.toThrow(/in use|not empty/);
  await expect(stand.client.operate({ type: "iscsi.disconnect", clusterId, target })).rejects.toThrow(
    /in use/,
  );
  await expect(stand.client.operate({ type: "shared-disk.reserve", clusterId })).rejects.toThrow(
    /fence_mpath/,
  );
  const records = [
    await stand.client.state(),
    await stand.client.call("listAudit"),
    await readFile(stand.console.logFile, "utf8"),
    await owner.run(["journalctl", "--unit=understudy-agent"]),
  ];
  expect(JSON.stringify(records).includes(chap.password)).toBe(false);
}, 500_000);

it("a standby node that loses one path is reported, and one that loses both makes the cluster degraded", async () => {
  const { standby } = await findOwner(stand, mountPoint);
  await array().run(["ip", "route", "add", "blackhole", standby.addresses.private]);
  await screen.shows(`${standby.name}: reachable, a path is lost`, "shared-path-lost");
  await array().run(["ip", "route", "add", "blackhole", standby.addresses.public]);
  await screen.shows(`${standby.name}: not reachable`, "shared-disk-lost");
  expect((await stand.client.state()).clusters[clusterId]).toMatchObject({ state: "degraded", survives: 0 });
  await expect(
    stand.client.operate({ type: "group.move", clusterId, group: "Shared", node: standby.name }),
  ).rejects.toThrow(/lacks the current data/);
  await array().run(["ip", "route", "flush", "type", "blackhole"]);
  await screen.shows(new RegExp(`${standby.name}: reachable$`), "shared-disk");
});

it("no acknowledged write is lost when the owner crashes, and the old owner logs in again by itself", async () => {
  const { owner } = await findOwner(stand, mountPoint);
  const ledger = await crashUnderWriter(stand, mountPoint, 1000);
  console.log(ledger);
  expect(ledger.acknowledged).toBeGreaterThanOrEqual(1000);
  expect(ledger.lost).toBe(0);
  await waitSettled(stand, clusterId);
  await stand.client.operate({ type: "group.move", clusterId, group: "Shared", node: owner.name });
  expect(await owner.run(["ls", mountPoint])).toContain("ledger");
}, 900_000);

it.each(["on", "off"])(
  "a server that is evicted while %s loses its logins, and a new node gets them with its system ID (L5)",
  async (power) => {
    const { standby: host } = await findOwner(stand, mountPoint);
    const node = host.name;
    if (power === "off") {
      await stand.client.operate({
        type: "node.fence",
        clusterId,
        node,
        action: "off",
        confirmName: node,
        reason: "A test",
      });
      await stand.client.waitForState(
        `${node} is down`,
        60,
        ({ clusters }) => clusters[clusterId]?.nodes[node]?.state === "down",
      );
    }
    await evictNode(stand.client, clusterId, node);
    if (power === "off") {
      await host.start();
      await host.booted();
      await until(
        "no login",
        120,
        async () => (await host.exec(["iscsiadm", "--mode", "node"])).stdout === "",
      );
    }
    await expectNoLogin([host]);
    await host.run(["sed", "--in-place", "/system_id_source/d", "/etc/lvm/lvm.conf"]);
    await addNode(stand.client, clusterId, host, { seconds: 300 });
    await waitSettled(stand, clusterId);
    await stand.client.operate({ type: "group.move", clusterId, group: "Shared", node });
    expect(await host.run(["ls", mountPoint])).toContain("lost+found");
  },
  600_000,
);

it("a target that is not in use is disconnected", async () => {
  for (const resource of ["Shared-Files", "Shared-Volumes"])
    await stand.client.operate({ type: "resource.delete", clusterId, resource });
  await screen.openTab("Connections");
  await screen.press("Disconnect iSCSI Target…");
  await screen.commit("Disconnect");
  await screen.openTab("Disks, Databases and Folders");
  await expectNoLogin();
});

/** tgt announces reservations, but fence_scsi cannot remove a node's key there. The kernel's target can do it. */
async function serveByKernel(): Promise<void> {
  const serial = "a".repeat(32);
  const initiators = diskNodes.map((node) => `iqn.2026-01.example.lab:${node}`).join(" ");
  const parameters = { target, serial, initiators, file: "/srv/lun", address: array().addresses.private };
  await array().run(["systemctl", "stop", "tgt"]);
  await array().run(["truncate", "--size=64M", parameters.file]);
  await array().run(["mkdir", "-p", "/etc/target/pr", "/var/target/pr"]);
  const environment = Object.entries(parameters).map(([name, value]) => `OCF_RESKEY_${name}=${value}`);
  await array().run(["env", ...environment, "perl", "-", "start"], {
    input: await readFile("features/storage/iscsi-target/agent/ocf/iscsi-target", "utf8"),
  });
  await array().run(["tee", `/sys/kernel/config/target/core/fileio_3260/${serial}/attrib/emulate_pr`], {
    input: "1",
  });
}

it("a plain LUN fails over by persistent reservations when the power switch does not work", async () => {
  await serveByKernel();
  await connect({ secrets: {} });
  const device = `/dev/disk/by-id/wwn-0x6001405${"a".repeat(25)}`;
  await create(device, "plain");
  await screen.press("Fence by Reservations…");
  await screen.commit("Add Fence Device");
  await waitSettled(stand, clusterId);
  const { owner, standby } = await findOwner(stand, "/srv/more");
  // The key ends with the beginning of the MD5 hash of "alpha".
  expect(await owner.run(["sg_persist", "--read-keys", device])).toMatch(/2c17$/m);
  await owner.run(["dd", "of=/srv/more/file", "conv=fsync"], { input: "kept" });
  await standby.run(["ln", "-sf", "/bin/false", "/usr/sbin/fence_lab"]);
  await owner.run(["pkill", "-STOP", "corosync"]);
  expect(await until("the other node has the disk", 180, () => standby.run(["cat", "/srv/more/file"]))).toBe(
    "kept",
  );
  await expect(owner.run(["dd", "if=/dev/zero", `of=${device}`, "count=1", "oflag=direct"])).rejects.toThrow(
    /Invalid exchange|Input\/output error/,
  );
});
