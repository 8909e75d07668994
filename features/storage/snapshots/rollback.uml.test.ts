// Runs alone: its rollbacks time out beside a busy lab.
import { expect, it } from "vitest";
import { setDiskScene } from "@/e2e/disk-scene";
import type { StorageScreen } from "@/e2e/storage-screen";
import { resyncBytesIn } from "@/features/storage/snapshots/agent/resync-size";
import { unfinishedRollback } from "@/features/storage/snapshots/model/rollback";
import { noSettings } from "@/features/storage/snapshots/protocol";
import { ensureDisk } from "@/features/storage/snapshots/testing/ensure-disk";
import type { LabHost } from "@/lab/lab";
import { findOwner, makeVolumes, waitProtected, waitSettled } from "@/lab/stand/disk-cluster";
import {
  configureJobs,
  restartAgentAndConsole,
  runningJob,
  shortenJobDeadlines,
} from "@/lab/stand/long-jobs";
import type { Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";
import { groupAddress } from "@/lab/stand/web-cluster";

let stand: Stand;
let screen: StorageScreen;
let clusterId: string;

setDiskScene("rollback", { sharedDisks: 2, sharedDiskMiB: 256 }, async (scene) => {
  ({ stand, screen, clusterId } = scene);
  await Promise.all(stand.lab.hosts.map((host) => makeVolumes(host, { data: 64 })));
});

const layouts = {
  Mirror: { device: "/dev/lab/data", fileSystem: "ext4" },
  Thin: { device: "/dev/shared0", layout: "thin", fileSystem: "ext4", reservePercent: 50 },
  Bare: { device: "/dev/shared1", layout: "plain", fileSystem: "btrfs", reservePercent: 0 },
} as const;
const operate: Stand["client"]["operate"] = (request) => stand.client.operate(request, { seconds: 360 });

async function openDisk(name: keyof typeof layouts) {
  const opened = await ensureDisk(stand, clusterId, name, layouts[name]);
  return { ...opened, file: `${opened.mountPoint}/image` };
}

const fill = (host: LabHost, file: string, mib = 16) =>
  host.run(["dd", "if=/dev/urandom", `of=${file}`, "bs=1M", `count=${mib}`, "conv=notrunc,fsync"]);

async function takeSnapshot(disk: { clusterId: string; resource: string }) {
  const since = Date.now() - 2000;
  await operate({ type: "snapshot.take", ...disk });
  return stand.client.waitForState("the snapshot is listed", 90, ({ clusters }) =>
    clusters[clusterId]?.snapshotDisks
      .find(({ resource }) => resource === disk.resource)
      ?.stores.flatMap(({ node, snapshots }) =>
        snapshots.filter(({ at }) => at >= since).map(({ name }) => ({ ...disk, node, snapshot: name })),
      )
      .at(-1),
  );
}

/** Changes a file after a snapshot, and starts a rollback that reads slowly. */
async function startSlowRollback(name: keyof typeof layouts, device: string) {
  const opened = await openDisk(name);
  const { owner, file, disk } = opened;
  await fill(owner, file);
  const checksum = await owner.run(["sha256sum", file]);
  const named = await takeSnapshot(disk);
  await fill(owner, file);
  await configureJobs(owner, `IOReadBandwidthMax=${device} 800K`);
  const ended = operate({ type: "snapshot.roll-back", ...named, reason: "Test" }).then(
    ({ state }) => state,
    String,
  );
  const unit = await runningJob(owner, "snapshot.restore-blocks");
  await stand.client.waitForState("a part is restored", 90, ({ clusters }) => {
    const cluster = clusters[clusterId];
    return cluster && (unfinishedRollback(cluster, disk.resource)?.percent ?? 0) > 0;
  });
  return { ...opened, checksum, named, ended, unit };
}

it("a rollback of a slow disk survives restarts of agent and console, and the loss of its process (L6)", async () => {
  await Promise.all(stand.lab.hosts.map(shortenJobDeadlines));
  const { owner, file, checksum, ended, unit } = await startSlowRollback("Mirror", "/dev/drbd0");
  await screen.shows(/being rolled back/, "rollback-running");
  await restartAgentAndConsole(stand, owner);
  await owner.run(["systemctl", "is-active", unit]);
  await owner.run(["systemctl", "kill", "--signal=KILL", unit]);
  await configureJobs(owner, "");
  expect(await ended).toBe("succeeded");
  expect(await owner.run(["sha256sum", file])).toBe(checksum);
});

it.each([
  ["Mirror", "/dev/drbd0"],
  ["Thin", "/dev/Thin/data"],
] as const)(
  "a rollback gives way when Pacemaker moves %s, keeps its snapshot, and is finished with a button",
  async (name, device) => {
    const { owner, standby, file, checksum, named, ended } = await startSlowRollback(name, device);
    const bootId = () => owner.run(["cat", "/proc/sys/kernel/random/boot_id"]);
    const before = await bootId();
    await owner.run(["crm_standby", "--lifetime=reboot", "--update=on"]);
    expect(await ended).toMatch(/did not finish/);
    await configureJobs(owner, "");
    await owner.run(["crm_resource", "--wait"], { timeoutMs: 120_000 });
    await owner.run(["crm_standby", "--lifetime=reboot", "--delete"]);
    await (name === "Mirror" ? waitProtected : waitSettled)(stand, clusterId);
    expect(await bootId()).toBe(before);

    const holder = name === "Mirror" ? owner : standby;
    await expect(operate({ type: "snapshot.delete", ...named, node: holder.name })).rejects.toThrow(
      /half restored/,
    );
    await screen.shows(/Its rollback stopped at [1-9]/, `half-restored-${name}`);
    await stand.client.waitForState("the warning has its button", 60, ({ clusters }) =>
      clusters[clusterId]?.attention.some(({ remedies }) => remedies[0]?.do === "finish-rollback"),
    );
    await screen.press("Finish Rollback…");
    await screen.commit("Finish Rollback");
    expect(await holder.run(["sha256sum", file])).toBe(checksum);
    expect(await holder.run(["crm_mon", "--one-shot"])).not.toMatch(/Failed/);
  },
);

it("a rollback whose node crashes is finished after the resync, which its small snapshot survives", async () => {
  const { disk } = await openDisk("Mirror");
  await operate({ type: "snapshot.configure", ...disk, settings: { ...noSettings, sizeMib: 20 } });
  const { owner, file, checksum, ended } = await startSlowRollback("Mirror", "/dev/drbd0");
  await configureJobs(owner, "");
  await owner.run(["sync", "--file-system", "/"]);
  await owner.crash();
  await screen.shows(/Start the node that has its snapshot/, "half-restored-node-down");
  expect(await ended).toMatch(/did not finish/);
  await waitProtected(stand, clusterId);
  const storage = screen.page.url();
  await screen.page.goto(stand.console.url);
  await screen.press("Finish Rollback…");
  await screen.commit("Finish Rollback");
  await screen.page.goto(storage);
  await operate({ type: "snapshot.configure", ...disk, settings: noSettings });
  expect(await owner.run(["sha256sum", file])).toBe(checksum);
});

it("the size of a resync follows DRBD's activity log", async () => {
  const { owner } = await openDisk("Mirror");
  const mib = async (...options: string[]) =>
    resyncBytesIn(await owner.run(["drbdsetup", "show", "all", ...options]), "/dev/drbd0") / 1024 ** 2;
  expect(await mib()).toBe(await mib("--show-defaults"));
  await owner.run(["drbdsetup", "disk-options", "0", "--al-extents=3000"]);
  expect(await mib()).toBe(12_000);
});

it("a slow export shows its progress, and leaves no snapshot when it is cancelled", async () => {
  const { owner, disk, file } = await openDisk("Mirror");
  await fill(owner, file);
  const settings = { server: null, directory: "/var/backups", keep: 1, everyMinutes: null };
  await operate({ type: "snapshot.configure-export", ...disk, settings, reason: "Test" });
  await configureJobs(owner, "IOReadBandwidthMax=/dev/own0 300K");
  const params = { id: crypto.randomUUID() };
  await stand.client.call("requestOperation", { body: { ...params, type: "snapshot.export", ...disk } });
  const read = () => stand.client.call("getOperation", { params });
  await until("a part is copied", 120, async () =>
    (await read()).steps.some(({ progress }) => (progress?.bytes?.done ?? 0) > 100_000),
  );
  await stand.client.call("cancelOperation", { params });
  await expect.poll(read, { timeout: 120_000 }).toMatchObject({ problem: { code: "cancelled.export" } });
  await configureJobs(owner, "");
  expect(await owner.run(["lvs", "lab"])).not.toContain("transfer");
  expect(await owner.run(["find", "/var/backups", "-name", "*.complete"])).toBe("");
});

it("a snapshot of a shared disk that is offline is not mounted", async () => {
  const { disk } = await openDisk("Thin");
  const named = await takeSnapshot(disk);
  await operate({ type: "resource.take-offline", ...disk });
  await expect(operate({ type: "snapshot.mount", ...named, mounted: true })).rejects.toThrow(
    /keep the disk from moving/,
  );
});

it("a snapshot that is too small for a resync is named in the settings, and its warning enlarges it", async () => {
  const { owner, file, disk } = await openDisk("Mirror");
  const { page, dialog } = screen;
  await screen.press("Snapshot Settings…", "Snapshots of Mirror");
  await dialog.getByLabel("Choose the size").uncheck();
  await dialog.getByLabel("Size of each snapshot").fill("20");
  await screen.shows(/They need 68 MiB/, "snapshot-too-small");
  await screen.commit("Save Settings");
  const { snapshot } = await takeSnapshot(disk);
  await fill(owner, file, 16);
  const storage = page.url();
  const speak = (value: string) =>
    page.context().addCookies([{ name: "understudy-language", value, url: stand.console.url }]);
  await speak("zh");
  await page.reload();
  await screen.shows(/至少需要 68 MiB/, "snapshot-too-small-zh");
  await speak("en");
  await page.goto(stand.console.url);
  await screen.shows(/is lost at 100 %/, "snapshot-filling");
  await screen.press("Enlarge Snapshot…");
  await screen.commit("Enlarge");
  expect(await owner.run(["lvs", "--options=lv_size", `lab/${snapshot}`])).toContain("68.00m");
  await page.goto(storage);
});

it("a rollback without room for a resync asks for consent", async () => {
  const { owner, file, disk } = await openDisk("Mirror");
  await operate({ type: "snapshot.configure", ...disk, settings: { ...noSettings, sizeMib: 8 } });
  await owner.writeFile(file, "first");
  await takeSnapshot(disk);
  await owner.writeFile(file, "second");
  await owner.run(["lvcreate", "--yes", "--name=filler", "--extents=100%FREE", "lab"]);
  await screen.shows(`${owner.name}: LVM, 0`, "volume-group-full");
  await screen.press("Roll Back…", "Snapshots of Mirror");
  await screen.dialog.getByLabel("I accept that a crash").check();
  await screen.commit("Roll Back");
  expect(await owner.run(["cat", file])).toBe("first");
});

it("btrfs on a bare LUN is not mounted again by a node that lost it during the quiesce program", async () => {
  const { owner, standby, disk } = await openDisk("Bare");
  const hook = "/usr/local/sbin/quiesce";
  const program = `#!/bin/sh
[ "$1" = freeze ] || exit 0
crm_resource --move --resource Bare --node ${standby.name}
crm_resource --wait
crm_resource --clear --resource Bare
dmesg --clear
`;
  for (const host of stand.lab.hosts) await host.writeFile(hook, program, 0o755);
  await operate({ type: "snapshot.configure", ...disk, settings: { ...noSettings, hook } });
  await expect(operate({ type: "snapshot.take", ...disk })).rejects.toThrow(/not (mounted|online)/);
  expect(await owner.run(["dmesg"])).not.toMatch(/BTRFS/);
  expect(await owner.run(["ls", "-A", "/srv/bare"])).toBe("");
  await operate({ type: "snapshot.configure", ...disk, settings: noSettings });
});

it("a LUN is not rolled back under its initiator, and keeps its serial number in a new target", async () => {
  const { owner, standby: client, disk, file } = await openDisk("Bare");
  const [target, address, initiator] = [
    "iqn.2026-01.example.lab:lun",
    groupAddress(stand.lab),
    "iqn.2026-01.example.lab:client",
  ];
  const create = () =>
    operate({ type: "iscsi-target.create", ...disk, target, address, sizeMib: 8, initiators: [initiator] });
  const onOwner = async (argv: string[]) => (await findOwner(stand, "/srv/bare")).owner.run(argv);
  const serial = () =>
    onOwner(["sh", "-c", "cat /sys/kernel/config/target/core/fileio_*/*/wwn/vpd_unit_serial"]);
  await create();
  const first = await serial();
  await owner.writeFile(file, "first");
  const rollBack = { type: "snapshot.roll-back", ...(await takeSnapshot(disk)), reason: "Test" } as const;
  await owner.writeFile(file, "second");
  await client.writeFile("/etc/iscsi/initiatorname.iscsi", `InitiatorName=${initiator}\n`);
  await client.run(["systemctl", "restart", "iscsid"]);
  await client.run(["iscsiadm", "--mode=discovery", "--type=sendtargets", `--portal=${address}`, "--login"]);
  await expect(operate(rollBack)).rejects.toThrow(/logged in to Bare-Target: .*client/);
  await screen.openTab("Connections");
  await screen.shows(`from ${client.addresses.public}`, "rollback-session");
  await screen.openTab("Disks, Databases and Folders");
  await screen.press("Roll Back…", "Snapshots of Bare");
  await screen.shows(/log out first/, "rollback-under-initiator");
  await screen.dialog.getByRole("button", { name: "Cancel" }).click();
  await client.run(["iscsiadm", "--mode=node", "--logout"]);
  await operate(rollBack);
  expect(await onOwner(["cat", file])).toBe("first");

  await waitSettled(stand, clusterId);
  // As if an earlier version had started the target.
  await onOwner(["rm", `/srv/bare/luns/${target}@serial`]);
  for (const resource of ["Bare-Portal", "Bare-Target"])
    await operate({ type: "resource.delete", clusterId, resource });
  await until("the target is gone", 60, () =>
    serial().then(
      () => false,
      () => true,
    ),
  );
  await create();
  expect(await serial()).toBe(first);
});
