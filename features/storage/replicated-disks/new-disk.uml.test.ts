import { expect, it } from "vitest";
import { setDiskScene } from "@/e2e/disk-scene";
import { chooseCommand } from "@/e2e/menus";
import type { StorageScreen } from "@/e2e/storage-screen";
import type { ReportedVolume } from "@/features/storage/replicated-disks/agent/drbd-status";
import {
  peerVolumeArguments,
  repairArguments,
} from "@/features/storage/replicated-disks/agent/drbdsetup-arguments";
import { drbdFile } from "@/features/storage/replicated-disks/compiler/drbd-file";
import {
  defaultSettings,
  withSecret,
  withSettings,
} from "@/features/storage/replicated-disks/compiler/edit-drbd-file";
import { diskNodes, findOwner, makeVolumes, waitProtected, waitSettled } from "@/lab/stand/disk-cluster";
import type { Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";

let stand: Stand;
let screen: StorageScreen;
let clusterId: string;

const mountPoint = "/srv/data";
setDiskScene("new-disk", { sharedDisks: 1 }, async (scene) => {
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
const drbdmeta = (...args: string[]) => run("alpha", "drbdmeta", "--force", "-", ...args);

/** Puts a script in the place of a program of /usr/sbin. The original is kept in /root. */
async function wrapProgram(node: string, name: string, script: string): Promise<void> {
  await run(node, "cp", `/usr/sbin/${name}`, `/root/${name}`);
  await stand.lab.host(node).writeFile(`/usr/sbin/${name}`, `#!/bin/sh\n${script}\n`, 0o755);
}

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

const on = (...devices: string[]) => ({
  disks: diskNodes.map((node, i) => ({ node, device: devices[i] ?? "/dev/lab/more" })),
});
const refuses = (change: object, cause: RegExp) =>
  expect(create(["more", "more"], change)).rejects.toThrow(cause);

async function makeLoop(node: string, bytes: number, ...options: string[]): Promise<string> {
  await run(node, "truncate", `--size=${bytes}`, `/root/${bytes}`);
  const device = (await run(node, "losetup", "--find", "--show", ...options, `/root/${bytes}`)).trim();
  await run(node, "ln", "-sf", device, "/dev/named");
  return device;
}

it("a file system that the other node has mounted is not taken over (L4)", async () => {
  await run("bravo", "mkfs.ext4", "-q", "/dev/shared0");
  await run("bravo", "mount", "/dev/shared0", "/mnt");
  await refuses({ source: "alpha", ...on("/dev/shared0") }, /mounted by another server/);
  await run("bravo", "umount", "/mnt");
});

it("the file and the disk of a DRBD resource of other tools are left alone", async () => {
  const hosts = stand.lab.hosts.map(
    ({ name, addresses }) => `on ${name} { address ${addresses.private}:7900; }`,
  );
  const file = `resource r0 { device minor 7; disk /dev/lab/more; meta-disk /dev/lab/tiny; ${hosts.join(" ")} }\n`;
  await stand.lab.host("alpha").writeFile("/etc/drbd.d/More.res", file);
  await refuses({}, /More.res already exists/);
  await refuses({ name: "Other" }, /belongs to the DRBD resource r0/);
  expect(await run("alpha", "cat", "/etc/drbd.d/More.res")).toBe(file);
  await run("alpha", "rm", "/etc/drbd.d/More.res");
});

it("a disk without a persistent name, or with other sectors, is refused (L8)", async () => {
  const device = await makeLoop("alpha", 64 * 1024 ** 2, "--sector-size=4096");
  await refuses(on(device), /no persistent name/);
  await refuses(on("/dev/named"), /different sector sizes \(4096 and 512/);
  await run("alpha", "losetup", "--detach", device);
});

it("DRBD's metadata is found and erased on a disk whose size is no multiple of 4 KiB", async () => {
  const device = await makeLoop("alpha", 64 * 1024 ** 2 + 1536);
  for (const [format, ...peers] of [["v08"], ["v09", "1"]] as const) {
    await drbdmeta(format, device, "internal", "create-md", ...peers);
    await refuses(on("/dev/named"), new RegExp(`drbdmeta - ${format}`));
    await drbdmeta(format, device, "internal", "wipe-md");
  }
  await run("alpha", "mount", "--bind", "/bin/false", "/usr/sbin/mke2fs");
  await refuses(on("/dev/named"), /mkfs.ext4 failed/);
  await run("alpha", "umount", "/usr/sbin/mke2fs");
  await expect(drbdmeta("v08", device, "internal", "read-dev-uuid")).rejects.toThrow();
  await run("alpha", "losetup", "--detach", device);
  await expectNothingLeft();
});

it("the dashboard unfolds only the last of several failed attempts", async () => {
  const { page } = screen;
  await page.goto(stand.console.url);
  await screen.shows(/mkfs.ext4 failed/, "failed-attempts");
  const attempts = page.locator("main li > details").filter({ hasText: "More" });
  const unfolded = await attempts.evaluateAll((lines) => lines.map((line) => line.hasAttribute("open")));
  expect(unfolded.slice(0, 2)).toEqual([true, false]);
});

it("an undo does not erase the copy of another disk that has taken the device's name (L8)", async () => {
  // The set-up fails, and so does its rollback on alpha.
  await run("alpha", "mount", "--bind", "/bin/false", "/usr/sbin/mke2fs");
  await wrapProgram("alpha", "wipefs", '[ "$1" != --all ] && exec /root/wipefs "$@"');
  await refuses({}, /mkfs.ext4 failed/);
  await run("alpha", "mv", "/root/wipefs", "/usr/sbin/wipefs");
  await run("alpha", "umount", "/usr/sbin/mke2fs");
  await drbdmeta("v08", "/dev/lab/more", "internal", "write-dev-uuid", "1234");
  await expect(stand.client.operate({ type: "cluster-disk.undo", clusterId, name: "More" })).rejects.toThrow(
    /was not erased/,
  );
  expect(await run("alpha", "wipefs", "--all", "/dev/lab/more")).toContain("drbd");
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
  await screen.page.goto(stand.console.url);
  const row = screen.page.locator("[data-attention='disk-unfinished:More']");
  await screen.shows(/Undo it on the Storage page/, "disk-unfinished-row");
  await row.locator("[data-remedy=storage]").click();
  await screen.shows(/set-up of the disk More was interrupted/, "disk-unfinished");
  await screen.press("Undo Set-Up…");
  await screen.commit("Undo Set-Up");
  await expectNothingLeft();
});

it("a disk with data is never overwritten, but is taken over and copied, although agent and console restart while it shrinks (L6)", async () => {
  await run("bravo", "mkdir", "/run/old");
  await stand.lab.host("bravo").writeFile("/run/old/file", "kept");
  await run("bravo", "mkfs.ext4", "-q", "-d", "/run/old", "/dev/lab/data");
  await expect(create(["data", "data"])).rejects.toThrow(/not empty/);
  await screen.create("New Cluster Disk…");
  await screen.press("New Replicated Disk…");
  await screen.dialog.getByLabel("Existing data").selectOption("bravo");
  await screen.dialog.getByLabel("Disk or free space on alpha").selectOption({ label: "lab-data (96 MiB)" });
  const source = screen.dialog.getByLabel("Disk with data on bravo");
  expect(await source.inputValue()).toBe("");
  await source.selectOption({ label: "lab-data (96 MiB)" });
  const held = 'echo >>/run/shrinks\nuntil [ -e /run/go ]; do sleep 1; done\nexec /root/resize2fs "$@"';
  await wrapProgram("bravo", "resize2fs", held);
  await screen.press("Create Disk");
  await until("resize2fs has started", 120, () => run("bravo", "cat", "/run/shrinks"));
  await screen.shows(/48 MiB/, "disk-shrinking");
  await stand.console.stop();
  await run("bravo", "systemctl", "restart", "understudy-agent");
  await stand.console.start();
  await run("bravo", "touch", "/run/go");
  await findOwner(stand, mountPoint);
  await screen.page.reload();
  expect(await run("bravo", "cat", "/run/shrinks")).toBe("\n");
  expect(await run("bravo", "ls", "/var/lib/understudy/shrinking")).toBe("");
  expect(await run("bravo", "cibadmin", "--query")).toMatch(/understudy-failover-threshold" value="10"/);
  await waitProtected(stand, clusterId);
  await expect(create(["data", "data"])).rejects.toThrow(/in use/);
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
    /so the group would stop/,
  );

  await screen.page.route(/\/copies(\?|$)/, (request) => request.abort(), { times: 1 });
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

it("a disk that hangs fails over, also while the agents are off", { timeout: 600_000 }, async () => {
  const { owner, standby } = await findOwner(stand, mountPoint);
  await owner.run(["systemctl", "stop", "understudy-agent"]);
  await standby.run(["systemctl", "stop", "understudy-agent"]);
  await owner.run(["dmsetup", "suspend", "--noflush", "--nolockfs", "lab-data"]);
  await owner.run(["systemd-run", "dd", "if=/dev/zero", `of=${mountPoint}/late`, "count=1", "conv=fsync"]);
  const began = performance.now();
  await until("the standby has the files", 400, () => standby.run(["cat", `${mountPoint}/file`]));
  expect(performance.now() - began).toBeGreaterThan(120_000);
  await standby.run(["systemctl", "start", "understudy-agent"]);
  await waitProtected(stand, clusterId);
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

it("drbdadm for version 9 accepts the file, and would run the commands that the agent runs", async () => {
  const copies = stand.lab.hosts.map(({ name, addresses }) => ({
    hostname: name,
    device: "/dev/lab/more",
    address: addresses.private,
  }));
  const file = withSecret(
    withSettings(drbdFile("Nine", 9, 7799, copies, 9), defaultSettings, { bytes: 2 ** 30, pageBytes: 4096 }),
    "abc",
  );
  await stand.lab.host("alpha").writeFile("/run/nine.conf", `global { usage-count no; }\n${file}`);
  const plan = (...args: string[]) =>
    run(
      "alpha",
      "env",
      "DRBD_DRIVER_VERSION_OVERRIDE=9.2.0",
      "drbdadm",
      "--config-file=/run/nine.conf",
      "--dry-run",
      ...args,
    );
  const up = await plan("up", "Nine");
  for (const option of ["fencing=resource-and-stonith", "shared-secret=abc"])
    expect(up).toMatch(new RegExp(`new-peer .*--${option}`));
  const peers = [{ nodeId: Number(/new-peer Nine (\d+)/.exec(up)?.[1]) }];
  const volume = { isVersion9: true, resource: "Nine", volume: 0, minor: "9", peers } as ReportedVolume;
  const named = peerVolumeArguments(volume)?.join(" ");
  expect(await plan("verify", "--start=0", "Nine")).toContain(`drbdsetup verify ${named} --start=0`);
  expect(await plan("get-gi", "Nine/0")).toContain(`drbdsetup get-gi ${named}`);
  expect(await plan("invalidate", "--reset-bitmap=no", "Nine")).toContain(repairArguments(volume).join(" "));
});
