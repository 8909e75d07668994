import { readFile } from "node:fs/promises";
import { describe, expect, it } from "vitest";
import { setDiskScene } from "@/e2e/disk-scene";
import type { StorageScreen } from "@/e2e/storage-screen";
import { noSettings } from "@/features/storage/snapshots/protocol";
import { ensureDisk } from "@/features/storage/snapshots/testing/ensure-disk";
import type { LabHost } from "@/lab/lab";
import { makeVolumes, waitSettled } from "@/lab/stand/disk-cluster";
import type { Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";

let stand: Stand;
let screen: StorageScreen;
let clusterId: string;

setDiskScene("snapshots", { sharedDisks: 2, sharedDiskMiB: 512 }, async (scene) => {
  ({ stand, screen, clusterId } = scene);
  await Promise.all(stand.lab.hosts.map((host) => makeVolumes(host, { data: 64, tree: 256 })));
});

const snapshotsOn = async (host: LabHost, volumeGroup: string) =>
  (await host.run(["lvs", "--noheadings", "--options", "lv_name", volumeGroup])).match(/data-\S+/g) ?? [];
const hasWarning = (code: string) =>
  stand.client.waitForState(code, 60, ({ clusters }) =>
    clusters[clusterId]?.attention.some(({ phrase }) => phrase.code === code),
  );

const disks = {
  Classic: { device: "/dev/shared0", layout: "lvm", fileSystem: "xfs", reservePercent: 30 },
  Thin: { device: "/dev/shared1", layout: "thin", fileSystem: "ext4", reservePercent: 30 },
  Mirror: { device: "/dev/lab/data", fileSystem: "ext4" },
  Tree: { device: "/dev/lab/tree", fileSystem: "btrfs" },
} as const;
const openDisk = (name: keyof typeof disks) => ensureDisk(stand, clusterId, name, disks[name]);

describe.each([
  { group: "Classic", kind: "LVM" },
  { group: "Thin", kind: "a thin pool" },
  { group: "Mirror", kind: "LVM below DRBD" },
  { group: "Tree", kind: "btrfs on DRBD" },
] as const)("with $kind", ({ group }) => {
  it("a snapshot shows the old files read-only, and a rollback reaches the other node", async () => {
    const act = async (action: string) => {
      await screen.press(`${action}…`, `Snapshots of ${group}`);
      await screen.commit(action);
    };
    const { owner, standby, mountPoint } = await openDisk(group);
    const file = `${mountPoint}/letter`;
    await owner.writeFile(file, "first");
    await act("Take Snapshot");
    await owner.writeFile(file, "second");
    await act("Mount");
    await screen.shows(`Mounted at ${mountPoint}`, `snapshot-${group}`);
    const old = (await owner.run(["find", `${mountPoint}/.snapshots`, "-name", "letter"])).trim();
    expect(await owner.run(["cat", old])).toBe("first");
    await expect(owner.run(["touch", old])).rejects.toThrow(/Read-only/);
    await screen.press("Get Files…", `Snapshots of ${group}`);
    const [download] = await Promise.all([
      screen.page.waitForEvent("download"),
      screen.dialog.getByRole("link", { name: "letter" }).click(),
    ]);
    expect([download.suggestedFilename(), await readFile(await download.path(), "utf8")]).toEqual([
      "letter",
      "first",
    ]);
    await screen.shows("Click a file to download it", `snapshot-files-${group}`);
    await screen.dialog.getByRole("button", { name: "Close" }).last().click();

    await act("Roll Back");
    expect(await owner.run(["cat", file])).toBe("first");
    await stand.client.operate({ type: "group.move", clusterId, group, node: standby.name });
    expect(await standby.run(["cat", file])).toBe("first");
    expect(await owner.run(["crm_mon", "--one-shot"])).not.toMatch(/Failed/);
  });
});

it("a snapshot of the former owner is not rolled back to", async () => {
  const { owner, standby, mountPoint, disk } = await openDisk("Mirror");
  const [snapshot = ""] = await snapshotsOn(standby, "lab");
  await screen.page
    .getByRole("region", { name: "Snapshots of Mirror" })
    .getByRole("row", { name: standby.name })
    .getByRole("button", { name: "Roll Back…" })
    .click();
  await screen.shows(/Move the group there/, "roll-back-refused");
  await screen.dialog.getByRole("button", { name: "Cancel" }).click();
  await expect(
    stand.client.operate({
      type: "snapshot.roll-back",
      ...disk,
      node: standby.name,
      snapshot,
      reason: "Test",
    }),
  ).rejects.toThrow(/Move the group there/);
  await owner.run(["findmnt", mountPoint]);
});

it("a full snapshot is reported and never rolled back to, and the disk keeps working", async () => {
  const { owner, disk } = await openDisk("Classic");
  await until(
    "the rollback has merged",
    90,
    async () => !(await owner.run(["lvs", "--all", "Classic"])).includes("manual"),
  );
  const named = { ...disk, node: owner.name };
  const configure = (change: object) =>
    stand.client.operate({ type: "snapshot.configure", ...disk, settings: { ...noSettings, ...change } });
  await expect(configure({ daily: 1, sizeMib: 500 })).rejects.toThrow(/needs 1,?000 MiB/);
  await expect(configure({ hook: "/etc/hostname" })).rejects.toThrow(/must be a program/);
  await configure({ sizeMib: 4 });
  await expect(stand.client.operate({ type: "snapshot.delete", ...named, snapshot: "data" })).rejects.toThrow(
    /no snapshot data/,
  );
  await stand.client.operate({ type: "snapshot.take", ...disk });
  await owner.run(["dd", "if=/dev/urandom", "of=/srv/classic/large", "bs=1M", "count=8", "conv=fsync"]);
  await hasWarning("attention.snapshot-full");
  const [snapshot = ""] = await snapshotsOn(owner, "Classic");
  await expect(
    stand.client.operate({ type: "snapshot.roll-back", ...named, snapshot, reason: "Test" }),
  ).rejects.toThrow(/is full/);
  await screen.press("Delete…", "Snapshots of Classic");
  await screen.commit("Delete");
  expect(await snapshotsOn(owner, "Classic")).toEqual([]);
});

it("a thin pool that is nearly full takes no more snapshots", async () => {
  const { owner, disk } = await openDisk("Thin");
  const take = () => stand.client.operate({ type: "snapshot.take", ...disk });
  const fill = () =>
    owner.run(
      [
        "dd",
        "if=/dev/zero",
        "of=/srv/thin/large",
        "bs=1M",
        "count=205",
        "oflag=direct",
        "conv=notrunc,fsync",
      ],
      { timeoutMs: 180_000 },
    );
  await fill();
  await waitSettled(stand, clusterId);
  await take();
  await fill();
  await waitSettled(stand, clusterId);
  await expect(take()).rejects.toThrow(/would stop the disk/);
  await hasWarning("attention.pool-filling");
});

it("an export to a server names the missing key, links unchanged files, keeps the newest copies and notices a damaged one", async () => {
  const { owner, standby: server, disk } = await openDisk("Tree");
  await owner.writeFile("/srv/tree/letter", "unchanged");
  await server.run(["systemctl", "start", "ssh"]);
  await server.run(["mkdir", "-p", "/srv/backup", "/root/.ssh"]);
  const settings = {
    server: { host: server.addresses.public, port: 22, user: "root" },
    directory: "/srv/backup",
    keep: 2,
    everyMinutes: null,
  };
  const advice = await stand.client
    .operate({ type: "snapshot.configure-export", ...disk, settings, reason: "Test" })
    .catch(String);
  const options = `command="rrsync ${settings.directory}"`;
  expect(advice).toContain(
    `restrict,from="${stand.lab.host("alpha").addresses.public}",${options} ssh-ed25519`,
  );
  for (const host of stand.lab.hosts)
    await server.run(["tee", "--append", "/root/.ssh/authorized_keys"], {
      input: `restrict,from="${host.addresses.public}",${options} ${await host.run(["cat", "/etc/understudy/ssh/export.pub"])}`,
    });
  await screen.press("Export Settings…", "Snapshots of Tree");
  await screen.dialog.getByRole("textbox", { name: "Server" }).fill(settings.server.host);
  await screen.dialog.getByLabel("Schedule").selectOption("0");
  await screen.dialog.getByLabel("Copies to keep").fill("2");
  await screen.commit("Save Settings");
  for (const text of ["1", "2", "3"]) {
    await owner.writeFile("/srv/tree/count", text);
    await screen.press("Export Now…");
    await screen.commit("Export Now");
  }
  await screen.shows(/Last export/, "snapshot-exported");
  const find = async (name: string) =>
    (await server.run(["find", "/srv/backup", "-name", name])).trim().split("\n").sort();
  expect(await server.run(["cat", ...(await find("count"))])).toBe("23");
  const [letter = ""] = await find("letter");
  expect(await server.run(["stat", "--format=%h", letter])).toBe("2\n");

  await server.run(["cp", "--archive", letter, "/run/letter"]);
  await server.run(["dd", `of=${letter}`, "conv=notrunc"], { input: "X" });
  await server.run(["touch", "--reference=/run/letter", letter]);
  await expect(stand.client.operate({ type: "snapshot.export", ...disk })).rejects.toThrow(/letter differs/);
  await hasWarning("attention.export-missed");
});

it("schedules run without the agent, call the hook and keep the newest snapshot", async () => {
  const { owner, disk } = await openDisk("Mirror");
  const hook = "/usr/local/sbin/quiesce";
  for (const host of stand.lab.hosts) await host.writeFile(hook, '#!/bin/sh\necho "$1" >"$2/state"\n', 0o755);
  await screen.press("Snapshot Settings…", "Snapshots of Mirror");
  await screen.dialog.getByLabel("Daily to keep").fill("1");
  await screen.dialog.getByLabel("Quiesce program").fill(hook);
  await screen.commit("Save Settings");
  const settings = { server: null, directory: "/var/backups", keep: 1, everyMinutes: 1440 };
  await stand.client.operate({ type: "snapshot.configure-export", ...disk, settings, reason: "Test" });
  await owner.run(["systemctl", "stop", "understudy-agent"]);
  await owner.run(["systemctl", "start", "understudy-job@take-snapshots"]);
  const scheduled = async () =>
    (await snapshotsOn(owner, "lab")).filter((name) => name.includes("scheduled"));
  const first = await scheduled();
  expect(first).toHaveLength(1);
  await owner.run(["date", "--set", "+1 day"]);
  await until("the timer has replaced the snapshot", 90, async () => {
    const now = await scheduled();
    return now.length === 1 && now[0] !== first[0];
  });
  expect(
    await until("the timer has exported the disk", 90, () =>
      owner.run(["grep", "-rh", "--include=state", ".", "/var/backups"]),
    ),
  ).toMatch(/^freeze/);
  expect(await owner.run(["cat", "/srv/mirror/state"])).toBe("thaw\n");
});
