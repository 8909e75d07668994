// Runs alone: three hosts with their own kernel time out beside another such lab.

import { describe, expect, it } from "vitest";
import { setDiskScene } from "@/e2e/disk-scene";
import type { StorageScreen } from "@/e2e/storage-screen";
import type { LabHost } from "@/lab/lab";
import { addNode, changeDefinition } from "@/lab/stand/cluster-commands";
import { findOwner, makeReplicatedDisk, makeVolumes, waitProtected } from "@/lab/stand/disk-cluster";
import { joinServer } from "@/lab/stand/join-servers";
import { startAsNewMachine } from "@/lab/stand/new-machine";
import type { Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";

let stand: Stand;
let screen: StorageScreen;
let clusterId: string;

const mountPoint = "/srv/data";
const device = "/dev/lab/data";

setDiskScene("lifecycle", {}, async (scene) => {
  ({ stand, screen, clusterId } = scene);
  await Promise.all(stand.lab.hosts.map((host) => makeVolumes(host, { data: 96 })));
  // A fenced node stays off, like a dead server.
  await stand.lab.host("alpha").run(["crm_attribute", "--name", "stonith-action", "--update", "off"]);
  await stand.client.operate({ type: "cluster.take-over-changes", clusterId });
  await makeReplicatedDisk(stand, { clusterId, name: "Data", device, mountPoint });
  await waitProtected(stand, clusterId);
});

const write = (host: LabHost, file: string) =>
  host.run(["dd", `of=${mountPoint}/${file}`, "conv=fsync"], { input: file, timeoutMs: 120_000 });
const filesOn = async (host: LabHost, folder = mountPoint) =>
  (await host.run(["ls", "--ignore=lost+found", folder])).trim().split("\n");
const constraintsOn = (host: LabHost) => host.run(["cibadmin", "--query", "--scope", "constraints"]);
const confirmed = ({ name }: LabHost) => ({ clusterId, node: name, confirmName: name, reason: "A test" });
const open = (path: string) => screen.page.goto(`${stand.console.url}/clusters/${clusterId}${path}`);
const waitStandings = (wanted: Record<string, string>) =>
  stand.client.waitForState(`the copies stand ${JSON.stringify(wanted)}`, 120, ({ clusters }) =>
    clusters[clusterId]?.applications.Data?.dataSets[0]?.copies.every(
      ({ place, standing }) => wanted[place] === standing,
    ),
  );
const waitUnbarred = (host: LabHost) =>
  until("the constraint is gone", 60, async () => !(await constraintsOn(host)).includes("drbd-fence"));
const waitMounted = (host: LabHost) =>
  until(`${host.name} has mounted the disk`, 180, () => host.run(["findmnt", mountPoint]).catch(() => null));

async function chooseCopyOf({ name }: LabHost): Promise<void> {
  await screen.press("Choose Data to Keep…");
  const radio = screen.dialog.getByRole("radio", { name });
  expect(await radio.isChecked()).toBe(false);
  await radio.check();
  await screen.dialog.getByLabel(/I accept the loss/).check();
  await screen.shows("Last mounted", `choose-${name}`);
  await screen.commit(`Use the Copy of ${name}`);
}

/** Joins a machine that the console does not know, and returns its id. */
async function join(host: LabHost): Promise<string> {
  const known = Object.keys((await stand.client.state()).servers);
  await joinServer(stand.client, host);
  await makeVolumes(host, { fresh: 96 });
  return stand.client.waitForState(
    "the new server reports",
    60,
    ({ servers }) => Object.values(servers).find(({ id, report }) => !known.includes(id) && report)?.id,
  );
}

async function giveDisk({ name }: LabHost): Promise<void> {
  await open("");
  await screen.shows(`${name} has no working disk`, `needs-disk-${name}`);
  await screen.press("Replace Failed Disk…");
  await screen.dialog
    .getByLabel(`Disk or free space on ${name}`)
    .selectOption({ label: "lab-fresh (96 MiB)" });
  await screen.commit("Replace Disk");
}

const readNodes = async () => Object.values((await stand.client.state()).clusters[clusterId]?.nodes ?? {});
const readHosts = async () => (await readNodes()).map(({ name }) => stand.lab.host(name));
const waitMoreProtected = () =>
  stand.client.waitForState("the second disk is protected", 120, ({ clusters }) =>
    clusters[clusterId]?.replicatedDisks.some(
      ({ name, state }) => name === "More-Copy" && state === "protected",
    ),
  );

describe("the life of a replicated disk", { timeout: 600_000 }, () => {
  it("a resync that breaks off is shown as incomplete until it continues (L3)", async () => {
    const { standby } = await findOwner(stand, mountPoint);
    await open("/groups/Data");
    await standby.run(["drbdsetup", "disk-options", "0", "--c-max-rate=250k"]);
    await standby.run(["drbdadm", "invalidate", "Data"]);
    await screen.shows(/^being copied$/, "resync-runs");
    await standby.unplug("private");
    await screen.shows(/^incomplete$/, "resync-broken-off");
    expect(await standby.run(["drbdadm", "dstate", "Data"])).toMatch(/^Inconsistent/);
    expect(await screen.page.getByText(/^being copied$/i).count()).toBe(0);
    await standby.plug("private");
    await screen.shows(/^being copied$/, "resync-continues");
    await standby.run(["drbdadm", "adjust", "Data"]);
    await waitProtected(stand, clusterId);
    await waitUnbarred(standby);
  });

  let newest: LabHost;
  let stale: LabHost;

  it("the node that was behind returns alone: the console waits for the other one, and uses the old data only on request (L2, L4)", async () => {
    ({ owner: newest, standby: stale } = await findOwner(stand, mountPoint));
    await write(newest, "both");
    await stale.unplug("private");
    await write(newest, "newest");
    await waitStandings({ [newest.name]: "newest", [stale.name]: "behind" });
    await Promise.all([newest.crash(), stale.crash()]);
    await stale.plug("private");
    await stale.start();
    await stale.booted();
    await stand.client.waitForState(
      "the stale node reports",
      120,
      ({ clusters }) => clusters[clusterId]?.quorum,
    );
    await until("the other node is confirmed off", 90, () =>
      stand.client.operate({ type: "node.confirm-off", ...confirmed(newest) }).catch(() => null),
    );
    await open("");
    await screen.shows(
      `Data is down. It waits for ${newest.name}, which has the newest data.`,
      "waits-for-newest",
    );
    await screen.page
      .getByRole("button", { name: `Switch On ${newest.name}` })
      .first()
      .waitFor();
    await expect(stand.client.operate({ type: "node.evict", ...confirmed(newest) })).rejects.toThrow(
      /copy|data/,
    );
    expect(await stale.run(["drbdadm", "role", "Data"])).toMatch(/^Secondary/);

    await chooseCopyOf(stale);
    await waitMounted(stale);
    expect(await filesOn(stale)).toEqual(["both"]);
    await write(stale, "stray");
    await waitStandings({ [newest.name]: "behind", [stale.name]: "newest" });
  });

  it("after a split brain the copy that is not in use is kept, without taking anything offline first (L4)", async () => {
    await newest.start();
    await waitStandings({ alpha: "unknown", bravo: "unknown" });
    await open("");
    await screen.shows(/changed on two nodes separately/, "split-brain");
    expect(await filesOn(stale)).toEqual(["both", "stray"]);
    await chooseCopyOf(newest);
    await waitProtected(stand, clusterId);
    expect(await filesOn((await findOwner(stand, mountPoint)).owner)).toEqual(["both", "newest"]);
    expect(await stale.run(["lvs"])).toContain("split-brain");
    await waitUnbarred(stale);
  });

  it("a dead node is replaced, and its disk is protected again from the screen (L5)", async () => {
    const { owner: dead, standby: survivor } = await findOwner(stand, mountPoint);
    const secretLine = ["grep", "shared-secret", "/etc/drbd.d/Data.res"];
    const oldSecret = await dead.run(secretLine);
    await dead.crash();
    await waitMounted(survivor);
    await write(survivor, "survived");
    await startAsNewMachine(dead);
    const serverId = await join(dead);
    await stand.client.operate(
      { type: "node.replace-server", ...confirmed(dead), serverId },
      { seconds: 300 },
    );
    await giveDisk(dead);
    await waitProtected(stand, clusterId);
    const file = ["cat", "/etc/drbd.d/Data.res"];
    expect(await dead.run(file)).toBe(await survivor.run(file));
    expect(await dead.run(secretLine)).not.toBe(oldSecret);
  });

  it("a third node gets no instance, and takes the place of an evicted node (L5)", async () => {
    const { owner, standby } = await findOwner(stand, mountPoint);
    const third = await stand.lab.addHost();
    await join(third);
    await addNode(stand.client, clusterId, third, { seconds: 300 });
    await waitStandings({ [owner.name]: "newest", [standby.name]: "current", [third.name]: "absent" });
    await expect(
      stand.client.operate({ type: "group.move", clusterId, group: "Data", node: third.name }),
    ).rejects.toThrow();
    await stand.client.operate({ type: "node.evict", ...confirmed(standby) }, { seconds: 300 });
    expect(await standby.run(["ls", "/etc/drbd.d"])).toBe("global_common.conf\n");
    await standby.run(["mount", "-t", "ext4", "-o", "ro,noload", "/dev/lab/fresh", "/mnt"]);
    expect(await filesOn(standby, "/mnt")).toContain("survived");
    await standby.crash();
    await giveDisk(third);
    await waitStandings({ [owner.name]: "newest", [third.name]: "current" });
  });

  it("a disk that is deleted while a copy is behind leaves one ordinary disk, and the old copy does not mount (L4)", async () => {
    const third = stand.lab.host("charlie");
    const { owner } = await findOwner(stand, mountPoint);
    // As after an interrupted Grow Disk.
    await third.run(["lvextend", "--size=+8m", "lab/fresh"]);
    await third.unplug("private");
    await write(owner, "last");
    await waitStandings({ [owner.name]: "newest", [third.name]: "behind" });
    expect(await constraintsOn(owner)).toContain("drbd-fence");
    await open("/storage");
    await screen.press("Delete Replicated Disk…");
    await screen.shows(`${owner.name} keeps all data`, "delete-names-copy");
    await screen.commit("Delete Replicated Disk");
    expect(await constraintsOn(owner)).not.toContain("Data");
    for (const host of [owner, third])
      expect(await host.run(["ls", "/etc/drbd.d"])).toBe("global_common.conf\n");
    await owner.run(["mount", "-o", "ro", device, "/mnt"]);
    expect(await filesOn(owner, "/mnt")).toEqual(expect.arrayContaining(["last", "survived"]));
    expect((await third.exec(["mount", "-o", "ro", "/dev/lab/fresh", "/mnt"])).code).not.toBe(0);
  });

  it("the replication follows its network to other addresses (L5)", async () => {
    const [nodes, hosts] = [await readNodes(), await readHosts()];
    await stand.lab.addSpareNetwork();
    for (const host of hosts) {
      await host.plug("private");
      await host.run(["lvcreate", "--name", "more", "--size", "64m", "lab"]);
    }
    const disks = hosts.map(({ name: node }) => ({ node, device: "/dev/lab/more" }));
    await stand.client.operate(
      {
        type: "replicated-disk.create",
        clusterId,
        name: "More",
        mountPoint: "/srv/more",
        network: "private",
        disks,
      },
      { seconds: 400 },
    );
    await waitMoreProtected();
    await stand.client.waitForState("the nodes report the new adapter", 60, ({ servers }) =>
      nodes.every(({ serverId }) =>
        servers[serverId]?.report?.interfaces.some(({ name }) => name === "eth2"),
      ),
    );
    const edit = {
      type: "set-network",
      network: "private",
      name: "private",
      description: "",
      enabled: true,
      role: "private",
      subnet: stand.lab.host("alpha").addresses.spare.replace(/\d+$/, "0/24"),
    } as const;
    const interfaces = hosts.map(({ name: node, addresses }) => ({
      node,
      adapter: "eth2",
      address: addresses.spare,
    }));
    await changeDefinition(stand.client, clusterId, [{ ...edit, interfaces }], { seconds: 300 });
    for (const host of hosts) {
      expect(await host.run(["drbdsetup", "show", "More"])).toContain(`${host.addresses.spare}:`);
      await until("both copies are complete", 120, async () =>
        (await host.run(["drbdadm", "dstate", "More"])).startsWith("UpToDate/UpToDate"),
      );
      await waitUnbarred(host);
    }
  });

  it("a destroyed cluster leaves ordinary disks with the last write, and none of DRBD's files (L5)", async () => {
    const hosts = await readHosts();
    await waitMoreProtected();
    const owner = await until("the second disk is mounted", 60, () =>
      Promise.any(hosts.map((host) => host.run(["findmnt", "/srv/more"]).then(() => host))),
    );
    await owner.writeFile("/root/writer", "while touch $((n += 1)); do sleep 1; done");
    await owner.run(["systemd-run", "--working-directory=/srv/more", "sh", "/root/writer"]);
    await stand.client.operate(
      { type: "cluster.destroy", clusterId, confirmName: "disks", reason: "A test" },
      { seconds: 500 },
    );
    for (const host of hosts) {
      expect(await host.run(["ls", "/etc/drbd.d"])).toBe("global_common.conf\n");
      await host.run(["mount", "-o", "ro", "/dev/lab/more", "/media"]);
    }
    const written = await filesOn(owner, "/media");
    expect(written).toContain("1");
    for (const host of hosts) expect(await filesOn(host, "/media")).toEqual(written);
  });
});
