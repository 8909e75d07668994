// Runs alone: three hosts with their own kernel time out beside another lab.

import { expect, it } from "vitest";
import { setDiskScene } from "@/e2e/disk-scene";
import type { StorageScreen } from "@/e2e/storage-screen";
import { changeDefinition } from "@/lab/stand/cluster-commands";
import { crashUnderWriter } from "@/lab/stand/crash-under-writer";
import { diskNodes, findOwner, makeVolumes, waitProtected } from "@/lab/stand/disk-cluster";
import { makeCluster, type Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";

let stand: Stand;
let screen: StorageScreen;
let clusterId: string;

const SLOW = { timeoutMs: 120_000 };
const mountPoint = "/srv/data";
const nodes = () => diskNodes.map((name) => stand.lab.host(name));
const cluster = async () => (await stand.client.state()).clusters[clusterId];
const operate: Stand["client"]["operate"] = (request) => stand.client.operate(request, { seconds: 480 });

/** The lab's kernel has no FIPS mode. This is its effect on SSH. */
const withoutEd25519 = "PubkeyAcceptedAlgorithms -*ed25519*\nHostKeyAlgorithms -*ed25519*\n";

setDiskScene("el", { suite: "el", servers: 3, sharedDisks: 1 }, async (scene) => {
  ({ stand, screen, clusterId } = scene);
  for (const host of stand.lab.hosts) {
    for (const file of ["ssh_config", "sshd_config"])
      await host.writeFile(`/etc/ssh/${file}`, withoutEd25519);
    await host.run(["systemctl", "enable", "--now", "sshd"], SLOW);
  }
});

const newDisk = () =>
  ({
    type: "replicated-disk.create",
    clusterId,
    name: "Data",
    mountPoint,
    network: "private",
    disks: diskNodes.map((node) => ({ node, device: "/dev/lab/data" })),
  }) as const;

it("a file system that the distribution lacks is refused with its package", async () => {
  await Promise.all(nodes().map((host) => makeVolumes(host, { data: 256 })));
  await expect(operate({ ...newDisk(), fileSystem: "btrfs" })).rejects.toThrow(
    /No package source of this server offers btrfs-progs.*Add a repository/,
  );
});

it("a replicated disk keeps every acknowledged write when its owner crashes", async () => {
  await operate(newDisk());
  await waitProtected(stand, clusterId);
  expect(await crashUnderWriter(stand, mountPoint, 50)).toMatchObject({ lost: 0 });
  await waitProtected(stand, clusterId);
  await screen.shows(/Protected/, "el-disk");
}, 900_000);

it("a folder is synchronised where SSH refuses Ed25519", async () => {
  const { owner, standby } = await findOwner(stand, mountPoint);
  await owner.run(["mkdir", "/srv/www"]);
  await owner.writeFile("/srv/www/page", "first");
  await operate({
    type: "folder.synchronise",
    clusterId,
    group: "Data",
    settings: { directory: "/srv/www" },
  });
  expect(await until("the copy", 120, () => standby.run(["cat", "/srv/www/page"]))).toBe("first");
  expect(await standby.run(["cat", "/root/.ssh/authorized_keys"])).toContain("ecdsa-sha2-nistp256");
}, 600_000);

it("a remote site receives the disk's files", async () => {
  const far = stand.lab.host("charlie");
  const farId = (await makeCluster(stand, { name: "far", hosts: [far.name] })).id;
  await operate({
    type: "shared-disk.create",
    clusterId: farId,
    name: "Data",
    device: "/dev/own0",
    mountPoint,
    reservePercent: 20,
  });
  await (await findOwner(stand, mountPoint)).owner.writeFile(`${mountPoint}/orders`, "one");
  await operate({
    type: "remote-site.link",
    clusterId,
    resource: "Data-Files",
    standby: { clusterId: farId, resource: "Data-Files" },
    everyMinutes: 15,
    confirmName: "far",
    reason: "test",
  });
  await until("the copy", 180, () => far.run(["find", mountPoint, "-name", "orders"]));
}, 900_000);

it("the nodes reach an iSCSI array over two paths, and will log in at boot", async () => {
  const array = stand.lab.host("charlie");
  for (const command of [
    "truncate --size=64M /root/lun",
    "systemctl start tgt",
    "tgtadm --mode target --op new --tid 1 --targetname iqn.2026-01.example.lab:array",
    "tgtadm --mode logicalunit --op new --tid 1 --lun 1 --backing-store /root/lun",
    "tgtadm --mode target --op bind --tid 1 --initiator-address ALL",
  ])
    await array.run(command.split(" "), SLOW);
  const { private: address, public: secondAddress } = array.addresses;
  await operate({ type: "iscsi.connect", clusterId, address, secondAddress, port: 3260, target: null });
  for (const host of nodes()) {
    expect((await host.run(["multipath", "-ll"])).match(/active ready/g)).toHaveLength(2);
    expect(await host.run(["systemctl", "is-enabled", "iscsi"])).toBe("enabled\n");
    expect(await host.run(["systemctl", "show", "--property=After", "pacemaker"])).toContain(
      "iscsi-shutdown",
    );
  }
}, 600_000);

it("a disk witness gets its settings from the file that its unit reads", async () => {
  const diskWitness = { disk: "lab-shared0", watchdogSeconds: 20 };
  await changeDefinition(stand.client, clusterId, [{ type: "set-disk-witness", diskWitness }], {
    seconds: 480,
  });
  await until("the disk witness is in use", 120, async () => (await cluster())?.diskWitness?.state === "up");
  for (const host of nodes()) expect(await host.run(["cat", "/etc/sysconfig/sbd"])).toContain("lab-shared0");
}, 900_000);
