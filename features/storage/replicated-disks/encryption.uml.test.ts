import { expect, it } from "vitest";
import { setDiskScene } from "@/e2e/disk-scene";
import type { StorageScreen } from "@/e2e/storage-screen";
import { capture } from "@/lab/capture";
import type { LabHost } from "@/lab/lab";
import { crashUnderWriter } from "@/lab/stand/crash-under-writer";
import { diskNodes, findOwner, makeVolumes, waitProtected } from "@/lab/stand/disk-cluster";
import type { Stand } from "@/lab/stand/stand";

const ROW = "planted-customer-row";
const MIB = 2 ** 20;
const mountPoint = "/srv/data";
const device = "/dev/lab/data";
let stand: Stand;
let screen: StorageScreen;
let clusterId: string;

setDiskScene("ipsec", {}, (scene) => ({ stand, screen, clusterId } = scene));

const plant = (host: LabHost, file: string) =>
  host.run(["sh", "-c", `yes ${ROW} | dd of=${file} bs=1M count=16 iflag=fullblock conv=fsync`], {
    timeoutMs: 120_000,
  });
const watch = (work: () => Promise<unknown>) =>
  capture(stand.lab, { host: stand.lab.host("alpha"), network: "public", text: ROW }, work);
const watchWrite = async () => {
  const { owner } = await findOwner(stand, mountPoint);
  return watch(() => plant(owner, `${mountPoint}/more`));
};
const keys = () =>
  Promise.all(stand.lab.hosts.map((host) => host.run(["sh", "-c", "grep 'secret =' /etc/swanctl/conf.d/*"])));

async function configure(changes: { newSecret?: true; encrypt?: boolean }) {
  const [disk] = (await stand.client.state()).clusters[clusterId]?.replicatedDisks ?? [];
  const settings = { mode: "synchronous", copyLimitMib: 500, compareEveryDays: null } as const;
  const request = {
    type: "replicated-disk.configure",
    clusterId,
    resource: disk?.name ?? "",
    settings,
  } as const;
  await stand.client.operate({ ...request, ...changes }, { seconds: 300 });
  await waitProtected(stand, clusterId);
}

it("on the clients' network, neither the first copy nor a later write shows a row", async () => {
  const alpha = stand.lab.host("alpha");
  for (const host of stand.lab.hosts) await makeVolumes(host, { data: 160 });
  await alpha.run(["sh", "-c", `mkfs.ext4 -q ${device} && mount ${device} /mnt`]);
  await plant(alpha, "/mnt/rows");
  await alpha.run(["umount", "/mnt"]);
  const disks = diskNodes.map((node) => ({ node, device }));
  const disk = { name: "Data", mountPoint, network: "public", disks, source: "alpha" };
  const first = await watch(async () => {
    await stand.client.operate({ type: "replicated-disk.create", clusterId, ...disk }, { seconds: 400 });
    await waitProtected(stand, clusterId);
  });
  for (const { bytes, found } of [first, await watchWrite()])
    expect([bytes > 8 * MIB, found]).toEqual([true, 0]);
}, 900_000);

it("without strongSwan nothing is replicated, and nothing is sent in clear text", async () => {
  for (const host of stand.lab.hosts) await host.run(["systemctl", "stop", "strongswan"]);
  expect((await watchWrite()).found).toBe(0);
  const { owner } = await findOwner(stand, mountPoint);
  expect(await owner.run(["drbdadm", "cstate", "Data"])).not.toContain("Connected");
  for (const host of stand.lab.hosts) await host.run(["systemctl", "start", "strongswan"]);
  await waitProtected(stand, clusterId);
}, 600_000);

it("new keys survive a crash of the owner, which loses no write and returns encrypted", async () => {
  const [former] = await keys();
  await configure({ newSecret: true });
  const [one, other] = await keys();
  expect([one === other, one === former]).toEqual([true, false]);
  expect((await crashUnderWriter(stand, mountPoint, 100)).lost).toBe(0);
  await waitProtected(stand, clusterId);
  const { bytes, found } = await watchWrite();
  expect([bytes > 8 * MIB, found]).toEqual([true, 0]);
  for (const host of stand.lab.hosts)
    expect((await host.run(["ip", "xfrm", "policy"])).match(/action block/g)).toHaveLength(4);
}, 900_000);

it("a disk in clear text has a row, and its settings encrypt it while it is in use", async () => {
  await configure({ encrypt: false });
  expect((await watchWrite()).found).toBeGreaterThan(0);
  await screen.shows(/crosses the clients' network in clear text/, "disk-not-encrypted");
  await screen.press("Replication Settings…");
  await screen.dialog.getByLabel("Encrypt the replication").check();
  await screen.shows(/Encrypt the replication/, "encrypt-disk");
  await screen.commit("Apply Settings");
  await waitProtected(stand, clusterId);
  const { bytes, found } = await watchWrite();
  expect([bytes > 8 * MIB, found]).toEqual([true, 0]);
}, 900_000);

it("deleting the disk leaves no key and no policy", async () => {
  await stand.client.operate({ type: "replicated-disk.delete", clusterId, name: "Data" }, { seconds: 300 });
  for (const host of stand.lab.hosts) {
    expect(await host.run(["ip", "xfrm", "policy"])).not.toContain("proto tcp");
    expect(await host.run(["find", "/etc/swanctl", "/etc/systemd", "-name", "understudy-*Data.conf"])).toBe(
      "",
    );
  }
}, 600_000);
