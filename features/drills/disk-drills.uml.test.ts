import { expect, it } from "vitest";
import { setDiskScene } from "@/e2e/disk-scene";
import type { StorageScreen } from "@/e2e/storage-screen";
import { findOwner, makeReplicatedDisk, waitProtected } from "@/lab/stand/disk-cluster";
import type { Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";
import { groupAddress, webGroup } from "@/lab/stand/web-cluster";

let stand: Stand;
let screen: StorageScreen;
let clusterId: string;

const mountPoint = "/srv/web";
setDiskScene("drills", {}, async (scene) => {
  ({ stand, screen, clusterId } = scene);
  await makeReplicatedDisk(stand, { clusterId, name: "Web", device: "/dev/own0", mountPoint });
  await stand.client.operate({
    type: "application.add",
    clusterId,
    group: "Web",
    resources: webGroup(groupAddress(stand.lab)).resources,
  });
  await stand.client.operate({ type: "fencing.test", clusterId, device: "power-switch" });
  for (const host of stand.lab.hosts) {
    // A lab host would be back before the cluster has missed it. A server takes longer.
    await host.writeFile(
      "/etc/systemd/system/corosync.service.d/slow.conf",
      "[Service]\nExecStartPre=/bin/sleep 20\n",
    );
    await host.run(["sync"]);
  }
});

async function runDrill(kind: string, node: string): Promise<void> {
  await waitProtected(stand, clusterId);
  await screen.page.goto(`${stand.console.url}/clusters/${clusterId}/drills`);
  await screen.press("Start Drill…");
  await screen.dialog.getByLabel("What fails").selectOption(kind);
  await screen.dialog.getByRole("combobox", { name: "Node", exact: true }).selectOption(node);
  await screen.dialog.getByLabel("Outage limit").fill("120000");
  if (kind === "node-crash") await screen.dialog.getByLabel(`Type ${node}`).fill(node);
  await screen.commit("Start Drill");
  const [newest] = await stand.client.call("listOperations", { query: {} });
  await screen.page.goto(`${stand.console.url}/clusters/${clusterId}/drills/${newest?.id}`);
}

it.each([
  ["replication-cut", "conn\\( Connected ->"],
  ["disk-failed", "-> Diskless"],
  ["node-crash", "conn\\( Connected ->"],
])("the drill %s counts the writes to the disk, and loses none", async (kind, trace) => {
  const { owner, standby } = await findOwner(stand, mountPoint);
  await standby.run(["dmesg", "--clear"]);
  await runDrill(kind, owner.name);
  await screen.shows(/([\d,]{2,}) acknowledged, \1 present, 0 lost/, `drill-${kind}`);
  // DRBD's handler says this after it has waited in vain for a node state that it understands.
  for (const host of stand.lab.hosts)
    expect(await host.run(["journalctl", "--identifier=crm-fence-peer.sh"])).not.toContain("not reachable");
  if (kind === "node-crash") await standby.run(["findmnt", mountPoint]);
  expect(await standby.run(["dmesg"])).toMatch(new RegExp(trace));
  expect(await (await findOwner(stand, mountPoint)).owner.run(["ls", "-A", mountPoint])).toBe("lost+found\n");
});

it("a drill fails when acknowledged writes are missing", async () => {
  const { owner, standby } = await findOwner(stand, mountPoint);
  const emptyLedger = [
    "find",
    mountPoint,
    "-name",
    ".understudy-drill-*",
    "-size",
    "+200c",
    "-print",
    "-exec",
    "truncate",
    "--size=0",
    "{}",
    "+",
  ];
  await Promise.all([
    runDrill("disk-failed", standby.name),
    until("the ledger is emptied", 120, async () => (await owner.run(emptyLedger)) !== ""),
  ]);
  await screen.shows("Data lost", "drill-data-lost");
});
