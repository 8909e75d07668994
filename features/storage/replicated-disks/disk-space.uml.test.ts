import { expect, it } from "vitest";
import { setDiskScene } from "@/e2e/disk-scene";
import type { StorageScreen } from "@/e2e/storage-screen";
import type { SpacePlace } from "@/features/storage/replicated-disks/protocol-space";
import type { LabHost } from "@/lab/lab";
import { crashUnderWriter } from "@/lab/stand/crash-under-writer";
import { diskNodes, diskTiming, findOwner, waitProtected, waitSettled } from "@/lab/stand/disk-cluster";
import { makeCluster, type Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";

const FOLDER = "/var/lib/understudy-disks";
const file = { kind: "file", folder: FOLDER } as const;
const volume = { kind: "volume", group: "lab" } as const;
const SLOW = { seconds: 300 };

let stand: Stand;
let screen: StorageScreen;
let clusterId: string;
let alpha: LabHost;
let bravo: LabHost;

setDiskScene(
  "space",
  { sharedDisks: 1 },
  async (scene) => {
    ({ stand, screen, clusterId } = scene);
    [alpha, bravo] = [stand.lab.host("alpha"), stand.lab.host("bravo")];
    await alpha.run(["vgcreate", "lab", "/dev/own0"]);
    for (const host of [alpha, bravo]) await sh(host, "ln -s $(realpath /dev/shared0) /dev/disk/by-id/wwn-1");
  },
  async (parts, name) =>
    (await makeCluster(parts, { name, hosts: diskNodes, timing: { ...diskTiming, tokenMs: 10_000 } })).id,
);

const sh = async (host: LabHost, script: string) =>
  (await host.run(["sh", "-ec", script], { timeoutMs: 120_000 })).trim();
const create = (onAlpha: SpacePlace, sizeMib = 90) =>
  stand.client.operate(
    {
      type: "replicated-disk.create",
      clusterId,
      name: "More",
      mountPoint: "/srv/more",
      network: "private",
      owner: "alpha",
      sizeMib,
      disks: [
        { node: "alpha", place: onAlpha },
        { node: "bravo", place: file },
      ],
    },
    SLOW,
  );
const free = (node: string, device: string) =>
  stand.client.operate(
    { type: "replicated-disk.free-space", clusterId, node, device, reason: "A test" },
    SLOW,
  );
const holesOn = async (host: LabHost) =>
  Number(await sh(host, `echo $(($(stat -c '%s - %b * %B' ${FOLDER}/*.img)))`));
const mibOf = async (host: LabHost, folder: string) =>
  Number(await sh(host, `df -m --output=size ${folder} | tail -n 1`));
const remainsOn = (host: LabHost) =>
  sh(
    host,
    `losetup -a; lvs --noheadings; find /etc/systemd/system /etc/drbd.d -name '*understudy-disk-file*' -o -name '*attach-file' -o -name '*.res'
    ls -d ${FOLDER} /dev/disk-files/* /var/lib/understudy/unfinished-disks/* 2>/dev/null || true`,
  );
const expectNothingLeft = async () =>
  expect(await Promise.all([alpha, bravo].map(remainsOn))).toEqual(["", ""]);

it("a volume group is offered before a file, and places that guarantee nothing are refused", async () => {
  await sh(
    alpha,
    `mkdir /srv/memory /srv/loop; mount -t tmpfs none /srv/memory
    truncate -s 2G /root/image; mkfs.ext4 -q /root/image; mount -o loop /root/image /srv/loop
    vgcreate --setautoactivation n both /dev/shared0`,
  );
  const { hasDrbd, spaces } = await stand.client.call("findDiskSpace", {
    params: { id: clusterId, name: "alpha" },
  });
  expect([hasDrbd, spaces.map(({ place }) => place)]).toEqual([true, [volume, file]]);
  const freeMib = Number(await sh(alpha, "df -m --output=avail / | tail -n 1"));
  await expect(create(file, freeMib - 500)).rejects.toThrow(/after the reserve for the system/);
  await expect(create({ kind: "file", folder: "/srv/memory/understudy-disks" })).rejects.toThrow(
    /is on tmpfs/,
  );
  await expect(create({ kind: "file", folder: "/srv/loop/understudy-disks" })).rejects.toThrow(
    /server's own disks/,
  );
  await sh(alpha, "umount /srv/loop /srv/memory; rm /root/image; vgchange --setautoactivation y both");
  await expect(create({ kind: "volume", group: "both" })).rejects.toThrow(/Both nodes see the same disk/);
  await sh(alpha, "vgremove both");
  await expectNothingLeft();
});

it("a creation that fails removes its volume and its file", async () => {
  await sh(alpha, "mount --bind /bin/false /usr/sbin/mke2fs");
  await expect(create(volume).finally(() => sh(alpha, "umount /usr/sbin/mke2fs"))).rejects.toThrow(
    /mkfs.ext4 failed/,
  );
  await expectNothingLeft();
});

it("Undo Set-Up removes the file of a node whose agent stopped halfway", async () => {
  await alpha.writeFile("/root/mkfs", "#!/bin/sh\nmkfifo /run/mkfs; cat /run/mkfs; exit 1\n", 0o755);
  await sh(alpha, "mount --bind /root/mkfs /usr/sbin/mke2fs");
  const creating = create(volume).catch((thrown) => thrown);
  await until("alpha makes the file system", 180, () => sh(alpha, "ls /run/mkfs"));
  await sh(bravo, "systemctl stop understudy-agent");
  await stand.client.waitForState("the agent is gone", 60, ({ servers }) =>
    Object.values(servers).some(({ connection }) => connection !== "connected"),
  );
  await sh(alpha, "echo >/run/mkfs; umount --lazy /usr/sbin/mke2fs");
  expect(await creating).toBeInstanceOf(Error);
  await sh(bravo, "systemctl start understudy-agent");
  await waitSettled(stand, clusterId);
  await screen.press("Undo Set-Up…");
  await screen.commit("Undo Set-Up");
  await expectNothingLeft();
});

it("a creation completes although the console is killed, and its disk grows and is erased without remains", async () => {
  create(volume).catch(() => {});
  await until("bravo has its file", 120, () => sh(bravo, "ls /dev/disk-files/More-*"));
  await stand.console.stop("SIGKILL");
  await stand.console.start();
  const ended = await stand.client.waitForState("the creation has ended", 240, ({ operations }) =>
    Object.values(operations).find(
      ({ type, state }) => type === "replicated-disk.create" && state === "succeeded",
    ),
  );
  const { steps } = await stand.client.call("getOperation", { params: { id: ended.id } });
  expect(steps.map(({ title }) => title.code)).toContain("step.undo-disk");
  await waitProtected(stand, clusterId);
  await stand.client.operate(
    { type: "replicated-disk.grow", clusterId, resource: "More-Copy", sizeMib: 150 },
    SLOW,
  );
  expect(await mibOf((await findOwner(stand, "/srv/more")).owner, "/srv/more")).toBeGreaterThan(120);
  await waitProtected(stand, clusterId);
  await stand.client.operate(
    {
      type: "application.delete",
      clusterId,
      application: "More",
      groups: ["More", "More-Copies"],
      data: "erase",
      confirmName: "More",
      reason: "A test",
    },
    SLOW,
  );
  await expectNothingLeft();
});

it("the dialog names the cost of a file, and a disk in files loses no acknowledged write in a crash", async () => {
  await screen.page.reload();
  await screen.create("New Cluster Disk…");
  await screen.press("New Replicated Disk…");
  for (const node of diskNodes)
    await screen.dialog.getByLabel(`Disk or free space on ${node}`).selectOption(`file:${FOLDER}`);
  await screen.dialog.getByLabel("Size (MiB)").fill("99999");
  await screen.shows(/LINBIT, the maker of DRBD, advises against files/, "disk-in-file");
  expect(await screen.dialog.getByRole("button", { name: "Create Disk" }).isDisabled()).toBe(true);
  await screen.dialog.getByLabel("Size (MiB)").fill("100");
  await screen.dialog.getByLabel("Mount point").fill("/etc/data");
  expect(await screen.dialog.getByRole("button", { name: "Create Disk" }).isDisabled()).toBe(true);
  await screen.dialog.getByLabel("Mount point").fill("/srv/data");
  await screen.dialog.getByLabel("Preferred owner").selectOption("bravo");
  await screen.commit("Create Disk");
  await waitProtected(stand, clusterId);
  expect((await findOwner(stand, "/srv/data")).owner.name).toBe("bravo");
  const { acknowledged, lost } = await crashUnderWriter(stand, "/srv/data", 100);
  expect([acknowledged >= 100, lost]).toEqual([true, 0]);
  await waitProtected(stand, clusterId);
  for (const host of [alpha, bravo])
    expect(await sh(host, "lsblk -bndo DISC-MAX /dev/disk-files/*; losetup -nO DIO")).toMatch(/^0\s+1$/);
});

it("a file with holes raises a warning, and is allocated again when there is room", async () => {
  const { standby } = await findOwner(stand, "/srv/data");
  await sh(
    standby,
    `fallocate -l $(($(df -m --output=avail / | tail -n 1) - 150))M /root/filler
    fallocate --punch-hole -o 84M -l 4M ${FOLDER}/*.img`,
  );
  await screen.shows(/has holes, and its file system has no room/, "disk-file-holes");
  expect(await holesOn(standby)).toBeGreaterThan(0);
  await sh(standby, "rm /root/filler");
  await until("the timer has filled the holes", 100, async () => (await holesOn(standby)) <= 0);
});

it("a deleted file raises a warning, and is replaced by a new one", async () => {
  const { owner, standby } = await findOwner(stand, "/srv/data");
  await sh(owner, "echo kept >/srv/data/note; sync");
  const device = await sh(standby, `rm ${FOLDER}/*.img; sync; ls /dev/disk-files/*`);
  await screen.shows(/was deleted, moved or replaced/, "disk-file-missing");
  await standby.crash();
  await stand.client.waitForState(
    "the node needs a disk",
    240,
    ({ clusters }) => clusters[clusterId]?.replicatedDisks[0]?.needDisk,
  );
  await waitSettled(stand, clusterId);
  await screen.press("Replace Failed Disk…");
  await screen.dialog.getByLabel(`Disk or free space on ${standby.name}`).selectOption(`file:${FOLDER}`);
  await screen.commit("Replace Disk");
  await waitProtected(stand, clusterId);
  await free(standby.name, device);
});

it("a deleted disk keeps its data until a person deletes the kept copies (L4)", async () => {
  const device = await sh(bravo, "ls /dev/disk-files/*");
  await expect(free("bravo", device)).rejects.toThrow(/DRBD resource Data|Data-Files/);
  await expect(free("bravo", "/dev/own0")).rejects.toThrow(/not a volume or file that the console made/);
  await screen.press("Delete Replicated Disk…");
  await screen.commit("Delete Replicated Disk");
  expect(await sh(bravo, "systemctl list-timers")).not.toContain("understudy-disk-file");
  for (const host of [alpha, bravo])
    expect(await sh(host, "mount /dev/disk-files/* /mnt; cat /mnt/note")).toBe("kept");
  await expect(free("bravo", device)).rejects.toThrow(/is in use/);
  for (const host of [alpha, bravo]) await sh(host, "umount /mnt");
  await free("bravo", device);
  await screen.shows(/alpha keeps a copy/, "kept-copy");
  await screen.press("Delete Kept Copy…", "alpha keeps a copy");
  await screen.commit("Delete Kept Copy");
  await expectNothingLeft();
});
