// Long test: its hosts boot a kernel of their own.
import { expect, it } from "vitest";
import { setDiskScene } from "@/e2e/disk-scene";
import { chooseCommand } from "@/e2e/menus";
import type { StorageScreen } from "@/e2e/storage-screen";
import { drbdFile } from "@/features/replicated-disks/compiler/drbd-file";
import { defaultSettings, withSettings } from "@/features/replicated-disks/compiler/edit-drbd-file";
import { diskNodes, findOwner, makeVolumes, waitProtected, waitSettled } from "@/lab/stand/disk-cluster";
import type { Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";

let stand: Stand;
let screen: StorageScreen;
let clusterId: string;

const mountPoint = "/srv/data";
setDiskScene("new-disk", {}, async (scene) => {
  ({ stand, screen, clusterId } = scene);
  await Promise.all(stand.lab.hosts.map((host) => makeVolumes(host, { data: 96, more: 64, tiny: 8 })));
});

const run = (host: string, ...argv: string[]) => stand.lab.host(host).run(argv);
const create = (volumes: [string, string], change: object = {}) =>
  stand.client.operate({
    type: "replicated-disk.create",
    clusterId,
    name: "More",
    network: "private",
    mountPoint: "/srv/more",
    disks: diskNodes.map((node, i) => ({ node, device: `/dev/lab/${volumes[i]}` })),
    ...change,
  });
async function expectNothingLeft(): Promise<void> {
  for (const node of diskNodes) {
    expect(await run(node, "ls", "/etc/drbd.d")).not.toContain("More");
    expect(await run(node, "wipefs", "/dev/lab/more")).toBe("");
  }
}

it("a disk that cannot be made is refused with the cause, and leaves nothing behind", async () => {
  // DRBD's package loads the module at boot, so a failing modprobe stands in for a kernel without it.
  await run("bravo", "mount", "--bind", "/bin/false", "/usr/bin/kmod");
  await expect(create(["more", "more"])).rejects.toThrow(/no module for DRBD/);
  await run("bravo", "umount", "/usr/bin/kmod");
  await expect(create(["tiny", "tiny"])).rejects.toThrow(/smaller than 64 MB/);
  await expect(create(["more", "more"], { fileSystem: "xfs" })).rejects.toThrow(/smaller than 320 MB/);
  await expect(create(["more", "data"])).rejects.toThrow(/different sizes/);
  await expect(create(["more", "none"])).rejects.toThrow(/no disk/);
  await expect(create(["more", "more"], { source: "alpha" })).rejects.toThrow(/plain ext4/);
  await stand.lab.host("bravo").unplug("private");
  await expect(create(["more", "more"])).rejects.toThrow(/did not connect/);
  await stand.lab.host("bravo").plug("private");
  await expectNothingLeft();
});

it("a set-up during which a node crashes is undone from the screen", async () => {
  const creating = create(["more", "more"]).catch((thrown) => thrown);
  await until("bravo has its copy", 60, async () =>
    (await run("bravo", "wipefs", "/dev/lab/more")).includes("drbd"),
  );
  await stand.lab.host("bravo").crash();
  await stand.console.stop();
  await creating;
  await stand.console.start();
  await waitSettled(stand, clusterId);
  await screen.shows(/set-up of the disk More was interrupted/, "disk-unfinished");
  await screen.press("Undo Set-Up…");
  await screen.commit("Undo Set-Up");
  await expectNothingLeft();
});

it("a disk with data is never overwritten, but is taken over and copied", async () => {
  await run("bravo", "mkdir", "/run/old");
  await stand.lab.host("bravo").writeFile("/run/old/file", "kept");
  await run("bravo", "mkfs.ext4", "-q", "-d", "/run/old", "/dev/lab/data");
  await expect(create(["data", "data"])).rejects.toThrow(/not empty/);
  await screen.press("New Cluster Disk…");
  await screen.press("New Replicated Disk…");
  await screen.dialog.getByLabel("Existing data").selectOption("bravo");
  await screen.dialog.getByLabel("Empty disk on alpha").selectOption({ label: "lab-data (96 MiB)" });
  await screen.commit("Create Disk");
  await waitProtected(stand, clusterId);
  await expect(create(["data", "data"])).rejects.toThrow(/in use/);
  const { standby } = await findOwner(stand, mountPoint);
  await until("Pacemaker's next check has found the copy complete", 90, async () =>
    (
      await standby.run(["attrd_updater", "--query", "--name", "master-Data-Copy", "--node", standby.name])
    ).includes('"10000"'),
  );
  await stand.client.operate({ type: "group.move", clusterId, group: "Data", node: standby.name });
  expect(await standby.run(["cat", `${mountPoint}/file`])).toBe("kept");
});

it("after a split brain nothing moves, the screen shows both sides' files, and a snapshot keeps the side that is given up", async () => {
  const { owner, standby } = await findOwner(stand, mountPoint);
  await standby.run(["drbdadm", "disconnect", "Data"]);
  await owner.run(["dd", `of=${mountPoint}/newest order`, "conv=fsync"], { input: "new" });
  await stand.client.operate({ type: "cluster.maintenance", clusterId, on: true });
  await standby.run(["drbdadm", "disk-options", "--fencing=dont-care", "Data"]);
  await standby.run(["drbdadm", "primary", "--force", "Data"]);
  await standby.run(["mount", "/dev/drbd0", "/mnt"]);
  await standby.writeFile("/mnt/订单", "stray");
  await standby.run(["umount", "/mnt"]);
  await standby.run(["drbdadm", "secondary", "Data"]);
  await standby.run(["drbdadm", "adjust", "Data"]);
  await stand.client.operate({ type: "cluster.maintenance", clusterId, on: false });
  await screen.shows(/changed on both nodes, since/, "disk-both-changed");
  await expect(
    stand.client.operate({ type: "group.move", clusterId, group: "Data", node: standby.name }),
  ).rejects.toThrow(/lacks the current data/);
  await expect(stand.client.operate({ type: "node.drain", clusterId, node: owner.name })).rejects.toThrow(
    /draining would stop/,
  );

  await screen.press("Choose Data to Keep…");
  for (const file of ["newest order", "订单"]) await screen.shows(file, "choose-data");
  await screen.dialog.getByRole("radio", { name: owner.name }).check();
  await screen.dialog.getByLabel(/I accept the loss/).check();
  await screen.commit(`Use the Copy of ${owner.name}`);
  await waitProtected(stand, clusterId);
  await screen.press("Mount…");
  await screen.commit("Mount");
  expect(await standby.run(["grep", "-rh", "stray", "/run/understudy/snapshots"])).toBe("stray\n");
});

it("a deleted disk keeps its data on both nodes", async () => {
  await screen.page.goto(`${stand.console.url}/clusters/${clusterId}/groups/Data`);
  await chooseCommand(screen.page, "Action", /Delete Replicated Disk/);
  await screen.commit("Delete Replicated Disk");
  for (const node of diskNodes) {
    expect(await run(node, "crm_resource", "--list")).not.toMatch(/Data/);
    await run(node, "mount", "-o", "ro", "/dev/lab/data", "/mnt");
    expect(await run(node, "cat", "/mnt/file", "/mnt/newest order"), node).toBe("keptnew");
  }
  await expect(stand.client.operate({ type: "cluster-disk.undo", clusterId, name: "Data" })).rejects.toThrow(
    /No node has an unfinished disk/,
  );
});

it("DRBD's own parser accepts the file for version 9", async () => {
  const copies = stand.lab.hosts.map(({ name, addresses }) => ({
    hostname: name,
    device: "/dev/lab/more",
    address: addresses.private,
  }));
  const parse = async (version: 8 | 9) => {
    await stand.lab
      .host("alpha")
      .writeFile("/run/nine.conf", withSettings(drbdFile("Nine", 9, 7799, copies, version), defaultSettings));
    return run(
      "alpha",
      "env",
      "DRBD_DRIVER_VERSION_OVERRIDE=9.2.0",
      "drbdadm",
      "--config-file=/run/nine.conf",
      "--dry-run",
      "up",
      "Nine",
    );
  };
  expect(await parse(9)).toMatch(/new-peer .*--fencing=resource-and-stonith/);
});
