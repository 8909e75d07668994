import { readFile } from "node:fs/promises";
import { expect, it } from "vitest";
import { setDiskScene } from "@/e2e/disk-scene";
import type { StorageScreen } from "@/e2e/storage-screen";
import { usableBytes } from "@/features/storage/replicated-disks/model/usable-bytes";
import type { Protection } from "@/features/storage/replicated-disks/protocol";
import type { LabHost } from "@/lab/lab";
import { crashUnderWriter } from "@/lab/stand/crash-under-writer";
import { findOwner, makeReplicatedDisk, makeVolumes, waitSettled } from "@/lab/stand/disk-cluster";
import type { Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";
import { atDepth } from "@/lab/test-depth";

const mountPoint = "/srv/data";
const MIB = 1024 ** 2;
let stand: Stand;
let screen: StorageScreen;
let disk: { clusterId: string; resource: string };
setDiskScene("upkeep", {}, async (scene) => {
  ({ stand, screen } = scene);
  const { clusterId } = scene;
  const others = { small: 64, spare: 160 };
  await makeVolumes(stand.lab.host("alpha"), { data: 128, ...others });
  await makeVolumes(stand.lab.host("bravo"), others);
  await stand.lab
    .host("bravo")
    .run(["lvcreate", "--thin", "--size=144m", "--virtualsize=128m", "--name=data", "lab/pool"]);
  await makeReplicatedDisk(stand, { clusterId, name: "Data", device: "/dev/lab/data", mountPoint });
  disk = { clusterId, resource: "Data-Copy" };
});

const isShown = (wanted: Protection) =>
  stand.client.waitForState(`the disk is ${wanted}`, 300, ({ clusters }) =>
    clusters[disk.clusterId]?.replicatedDisks.find(
      ({ state, details, copies }) => state === wanted && !details?.progress && copies.length === 2,
    ),
  );
const isComplete = async (host: LabHost) => {
  await until("both copies are complete", 300, async () =>
    /cs:Connected .* ds:UpToDate\/UpToDate/.test(await host.run(["cat", "/proc/drbd"])),
  );
  await isShown("protected");
  await until("Pacemaker would let the other node take over", 45, async () => {
    const plan = await host.run(["crm_simulate", "--live-check", "--simulate", `--node-fail=${host.name}`]);
    expect(plan).toMatch(/\* Promote /);
    return true;
  });
};

it("a new disk has fast resync, and a disk without it gets it only on request, while it stays connected", async () => {
  const { hosts } = stand.lab;
  const expectOptions = async (options: string[]) => {
    for (const host of hosts)
      expect((await host.run(["drbdsetup", "show"])).match(/max-buffers|c-plan-ahead/g) ?? []).toEqual(
        options,
      );
  };
  const settings = { mode: "synchronous", copyLimitMib: 100, compareEveryDays: null } as const;
  const configure = (more = {}) =>
    stand.client.operate({ type: "replicated-disk.configure", ...disk, settings: { ...settings, ...more } });
  for (const host of hosts) await host.run(["dmesg", "--clear"]);
  await configure();
  await expectOptions(["max-buffers", "c-plan-ahead"]);
  await configure({ fastResync: false });
  await configure();
  await expectOptions([]);

  await screen.shows(/Fast resync is off/, "disk-slow-resync");
  await screen.press("Replication Settings…");
  await screen.dialog.getByLabel("Fast resync").check();
  await screen.commit("Apply Settings");
  await expectOptions(["max-buffers", "c-plan-ahead"]);
  for (const host of hosts) expect(await host.run(["dmesg"])).not.toContain("conn(");
});

it("a scheduled comparison keeps the bandwidth limit, and finds a block that was changed behind DRBD", async () => {
  const { owner, standby } = await findOwner(stand, mountPoint);
  await screen.press("Replication Settings…");
  await screen.dialog.getByLabel("Bandwidth limit").fill("0");
  expect(await screen.dialog.getByRole("button", { name: "Apply Settings" }).isDisabled()).toBe(true);
  await screen.dialog.getByLabel("Bandwidth limit").fill("4");
  await screen.dialog.getByLabel("Compare the copies on a schedule").check();
  await screen.commit("Apply Settings");
  await standby.run([
    "dd",
    "if=/dev/urandom",
    "of=/dev/lab/data",
    "bs=4k",
    "count=1",
    "seek=30000",
    "oflag=direct",
  ]);

  const began = Date.now();
  for (const host of [standby, owner]) {
    expect(await host.run(["systemctl", "is-active", "understudy-compare-disks.timer"])).toBe("active\n");
    await host.run(["systemctl", "start", "understudy-compare-disks.service"]);
  }
  await expect(stand.client.operate({ type: "replicated-disk.compare", ...disk })).rejects.toThrow(
    /being compared/,
  );
  await screen.shows(/comparing: \d+ % done/, "disk-comparing");
  await screen.shows(/4 KiB differed/, "disk-differs");
  const ended = (await isShown("differs")).details?.lastComparison?.at ?? 0;
  expect((ended - began) / 1000).toBeGreaterThan(128 / 4 - 2);
  expect((await stand.client.state()).clusters[disk.clusterId]?.state).toBe("degraded");
  expect(await owner.run(["understudy-agent", "compare-replicated-disks"])).toContain("No comparison is due");
});

it("differences are repaired from the copy in use, and the next comparison finds none", async () => {
  const { owner, standby } = await findOwner(stand, mountPoint);
  const settings = { mode: "synchronous", copyLimitMib: 100, compareEveryDays: 30 } as const;
  await stand.client.operate({ type: "replicated-disk.configure", ...disk, settings });
  await expect(
    stand.client.operate({ type: "replicated-disk.repair", ...disk, node: standby.name, reason: "Test" }),
  ).rejects.toThrow(/only its data/);
  await screen.press("Repair Differences…");
  await screen.dialog.getByLabel("Why").fill("A bad block");
  await screen.commit("Overwrite Differences");
  await isComplete(owner);
  const block = await standby.run([
    "dd",
    "if=/dev/lab/data",
    "bs=4k",
    "count=1",
    "skip=30000",
    "iflag=direct",
  ]);
  expect(block).toBe("\0".repeat(4096));
  await screen.press("Compare Copies…");
  await screen.commit("Start Comparison");
  await screen.shows(/no differences/, "disk-equal");
});

async function inLanguage(value: "en" | "zh"): Promise<void> {
  await screen.page.context().addCookies([{ name: "understudy-language", value, url: stand.console.url }]);
  await screen.page.reload();
}

it("a peer without the secret is refused, and a disk without one gets it while it stays connected", async () => {
  const { owner, standby } = await findOwner(stand, mountPoint);
  const secretOn = async (host: LabHost) =>
    /shared-secret\s+"(\w+)"/.exec(await host.run(["drbdsetup", "show"]))?.[1];
  const dropSecret = async (host: LabHost) => {
    await host.run(["sed", "--in-place", "/shared-secret\\|cram-hmac-alg/d", "/etc/drbd.d/Data.res"]);
    await host.run(["drbdadm", "adjust", "Data"]);
  };
  const setSecret = async () => {
    await screen.press("Replication Settings…");
    await screen.dialog.getByLabel("Set a new secret").check();
    await screen.commit("Apply Settings");
  };
  await dropSecret(standby);
  await standby.run(["drbdadm", "disconnect", "Data"]);
  await standby.run(["drbdadm", "connect", "Data"]);
  await until("the owner refuses its peer", 60, async () =>
    /Authentication of peer failed/.test(await owner.run(["dmesg"])),
  );
  await setSecret();
  await isComplete(owner);

  for (const host of [owner, standby]) await dropSecret(host);
  await screen.shows(/do not authenticate each other/, "disk-no-secret");
  await owner.run(["dmesg", "--clear"]);
  await setSecret();
  expect(await owner.run(["dmesg"])).not.toContain("conn(");
  const secret = await secretOn(owner);
  expect(secret).toHaveLength(48);
  expect(await secretOn(standby)).toBe(secret);
  const records = [
    await stand.client.state(),
    await stand.client.call("listAudit"),
    await readFile(stand.console.logFile, "utf8"),
    await owner.run(["journalctl"]),
  ];
  expect(JSON.stringify(records).includes(`${secret}`)).toBe(false);
});

it("suspended writes are shown, and their group is down", async () => {
  const { owner } = await findOwner(stand, mountPoint);
  await owner.run(["drbdadm", "suspend-io", "Data"]);
  await screen.shows(/writes are suspended/, "disk-suspended");
  expect((await stand.client.state()).clusters[disk.clusterId]?.groups.Data?.state).toBe("failed");
  await owner.run(["drbdadm", "resume-io", "Data"]);
  await isShown("protected");
});

it("a disk grows while it is mounted: into enlarged volumes, or with its volumes once their classic snapshots are given up", async () => {
  const { owner, standby } = await findOwner(stand, mountPoint);
  const size = async () =>
    Number((await owner.run(["df", "-m", "--output=size", mountPoint])).split("\n")[1]);
  const before = await size();
  await owner.run(["lvextend", "--size", "140m", "lab/data"]);
  await expect(stand.client.operate({ type: "replicated-disk.grow", ...disk })).rejects.toThrow(
    /on both nodes first/,
  );
  await standby.run(["lvextend", "--size", "140m", "lab/data"]);
  const grow = (more: object) => stand.client.operate({ type: "replicated-disk.grow", ...disk, ...more });
  await grow({});
  await isComplete(owner);

  const [classic, thin] = [stand.lab.host("alpha"), stand.lab.host("bravo")];
  await classic.run(["lvcreate", "--snapshot", "--size=16m", "--name=monday", "lab/data"]);
  await thin.run(["lvcreate", "--snapshot", "--name=tuesday", "lab/data"]);
  await expect(grow({ sizeMib: 160 })).rejects.toThrow(/snapshot monday keeps/);
  await expect(grow({ sizeMib: 9999, deleteSnapshots: [{ node: "alpha", name: "monday" }] })).rejects.toThrow(
    /room for only/,
  );
  await inLanguage("zh");
  await screen.press("扩容磁盘…");
  await screen.dialog.getByLabel("新容量").fill("160");
  await screen.shows("monday (alpha)", "grow-disk-chinese");
  await inLanguage("en");
  await screen.press("Grow Disk…");
  await screen.dialog.getByLabel("New size").fill("160");
  expect(await screen.dialog.getByRole("button", { name: "Grow Disk" }).isDisabled()).toBe(true);
  await screen.dialog.getByLabel("Delete these snapshots").check();
  await screen.commit("Grow Disk");
  expect(await thin.run(["lvs", "--options=lv_name,lv_size"])).toMatch(/pool +164\.00m[\s\S]*tuesday/);
  // Beside the snapshot, this small pool has no room for the resyncs of later tests.
  await thin.run(["lvremove", "--yes", "lab/tuesday"]);
  expect(await size()).toBeGreaterThan(before + 25);
  expect(Number(await owner.run(["blockdev", "--getsize64", "/dev/drbd0"]))).toBe(usableBytes(160 * MIB));
  await isComplete(owner);
});

it("a failed disk is replaced, but not by a small one", async () => {
  const { owner, standby } = await findOwner(stand, mountPoint);
  const replace = (node: string, device: string) =>
    stand.client.operate({ type: "replicated-disk.replace", ...disk, node, device });
  await expect(replace(standby.name, "/dev/lab/spare")).rejects.toThrow(/has not failed/);
  await standby.run(["dmsetup", "wipe_table", "--force", "lab-data"]);
  await owner.run(["dd", `of=${mountPoint}/file`, "conv=fsync"], {
    input: "written while the disk had failed",
  });
  await screen.shows(`${standby.name}: disk failed`, "disk-failed");
  await expect(replace(owner.name, "/dev/lab/spare")).rejects.toThrow(/No other node/);
  await expect(replace(standby.name, "/dev/lab/small")).rejects.toThrow(/smaller than 160 MB/);
  await expect(replace(standby.name, "/dev/lab/data")).rejects.toThrow(/cannot be read|not empty/);
  await screen.press("Replace Failed Disk…");
  await screen.dialog.getByLabel("Disk or free space").selectOption({ label: "lab-spare (160 MiB)" });
  await screen.commit("Replace Disk");
  await isComplete(owner);
  // DRBD writes past the page cache.
  await standby.run(["dd", "if=/dev/lab/spare", "of=/root/copy", "bs=1M", "iflag=direct", "conv=sparse"]);
  expect((await standby.exec(["grep", "-q", "written while the disk had failed", "/root/copy"])).code).toBe(
    0,
  );
  const file = ["cat", "/etc/drbd.d/Data.res"];
  expect(await standby.run(file)).toBe(await owner.run(file));
}, 500_000);

it("no acknowledged write is lost when the owner crashes, and the old owner catches up", async () => {
  const { standby } = await findOwner(stand, mountPoint);
  const writes = atDepth({ all: 200, soak: 10_000 });
  const ledger = await crashUnderWriter(stand, mountPoint, writes);
  console.log(ledger);
  expect(ledger.acknowledged).toBeGreaterThanOrEqual(writes);
  expect(ledger.lost).toBe(0);
  expect(await standby.run(["cat", `${mountPoint}/file`])).toBe("written while the disk had failed");
  await isComplete(standby);
  await waitSettled(stand, disk.clusterId);
}, 1_200_000);

it("an asynchronous disk on a slow link loses writes in a crash, but no more than is shown", async () => {
  const { owner, standby } = await findOwner(stand, mountPoint);
  await screen.press("Replication Settings…");
  await screen.dialog.getByLabel("Mode").selectOption("asynchronous");
  await screen.commit("Apply Settings");
  await screen.shows(/a failover may lose up to/, "disk-asynchronous");
  const { mayLoseBytes = 0 } = await isShown("protected");
  await owner.run(["tc", "qdisc", "add", "dev", "eth1", "root", "netem", "delay", "300ms", "limit", "10000"]);
  const ledger = await crashUnderWriter(stand, mountPoint, 500, () =>
    screen.shows(/Not yet on the other node: [\d.,]+ [KM]iB/, "disk-in-flight"),
  );
  console.log({ ...ledger, mayLoseBytes });
  expect(ledger.lost).toBeGreaterThan(0);
  // Each write changes at least one block of 1 KiB.
  expect(ledger.lost * 1024).toBeLessThan(mayLoseBytes);
  await isComplete(standby);
}, 900_000);
