// Runs alone: three hosts with their own kernel time out beside another such lab.
import { expect, it } from "vitest";
import { setDiskScene } from "@/e2e/disk-scene";
import type { StorageScreen } from "@/e2e/storage-screen";
import type { LabHost } from "@/lab/lab";
import { findOwner, makeReplicatedDisk, waitProtected } from "@/lab/stand/disk-cluster";
import type { Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";
import { groupAddress } from "@/lab/stand/web-cluster";

let stand: Stand;
let screen: StorageScreen;
let clusterId: string;

const mountPoint = "/srv/array";
const initiator = "iqn.2026-01.example.lab:client";
const chap = { user: "client", password: "s3cret#of=$&lun" };
let client: LabHost;
setDiskScene("target", { servers: 3 }, async (scene) => {
  ({ stand, screen, clusterId } = scene);
  await makeReplicatedDisk(stand, { clusterId, name: "Array", device: "/dev/own0", mountPoint });
  client = stand.lab.host("charlie");
  await client.writeFile("/etc/iscsi/initiatorname.iscsi", `InitiatorName=${initiator}\n`);
  await client.run(["systemctl", "restart", "iscsid"]);
});

async function logIn(password: string): Promise<void> {
  await client.run([
    "iscsiadm",
    "--mode=discovery",
    "--type=sendtargets",
    `--portal=${groupAddress(stand.lab)}`,
  ]);
  for (const [name, value] of Object.entries({ authmethod: "CHAP", username: chap.user, password }))
    await client.run([
      "iscsiadm",
      "--mode=node",
      "--op=update",
      `--name=node.session.auth.${name}`,
      `--value=${value}`,
    ]);
  await client.run(["iscsiadm", "--mode=node", "--login"]);
}

it("a target lets in its initiator with the right secret only, and shows its session", async () => {
  const address = groupAddress(stand.lab);
  await expect(
    stand.client.operate({
      type: "iscsi-target.create",
      clusterId,
      resource: "Array-Files",
      target: "iqn.2026-01.example.lab:large",
      address,
      sizeMib: 9999,
      initiators: [initiator],
    }),
  ).rejects.toThrow(/MiB free/);
  await screen.create("New iSCSI Target…");
  await screen.dialog.getByLabel("Size of the LUN").fill("64");
  await screen.dialog.getByLabel("Free IP address").fill(address);
  await screen.dialog.getByLabel("Allowed initiators").fill(initiator);
  await screen.dialog.getByLabel("CHAP user").fill(chap.user);
  await screen.dialog.getByLabel("CHAP secret").fill(chap.password);
  await screen.commit("Create Target");
  await screen.openTab("Connections");
  await expect(logIn("a-wrong-secret")).rejects.toThrow(/authorization/);
  await logIn(chap.password);
  await screen.shows(`from ${client.addresses.public}`, "target-session");
  const answers = [
    await stand.client.state(),
    await stand.client.call("listAudit"),
    await stand.client.call("getDefinition", { params: { id: clusterId } }),
  ];
  expect(JSON.stringify(answers).includes("s3cret")).toBe(false);
});

it("an initiator writes through a crash and a move without an error, and loses nothing", async () => {
  await client.run(["mkfs.ext4", "-q", "/dev/sda"]);
  await client.run(["mount", "/dev/sda", "/mnt"]);
  const write =
    'open F, ">/mnt/ledger"; until (-e "/run/stop") { syswrite F, ++$i . "\\n" and F->sync or die $!; select undef, undef, undef, 0.02 } print $i';
  const writing = client.exec(["perl", "-MIO::Handle", "-e", write], { timeoutMs: 380_000 });
  const read = async () => (await client.run(["cat", "/mnt/ledger"])).trim().split("\n").map(Number);
  const goesOn = async () => {
    const { length } = await until("the ledger is there", 30, read);
    await until("the initiator writes", 120, async () => (await read()).length > length + 50);
  };
  const { owner } = await findOwner(stand, mountPoint);
  await goesOn();
  await owner.crash();
  await goesOn();
  await waitProtected(stand, clusterId);
  await stand.client.operate({ type: "group.move", clusterId, group: "Array", node: owner.name });
  await goesOn();
  await client.run(["touch", "/run/stop"]);
  const { code, stdout } = await writing;
  expect(code).toBe(0);
  await client.run(["umount", "/mnt"]);
  await client.run(["mount", "-o", "ro", "/dev/sda", "/mnt"]);
  expect(await read()).toEqual(Array.from({ length: Number(stdout) }, (_, i) => i + 1));
  await client.run(["umount", "/mnt"]);
});

it("an initiator that is taken off the list cannot log in", async () => {
  await client.run(["iscsiadm", "--mode=node", "--logout"]);
  await screen.press("Change Access…");
  await screen.dialog.getByLabel("Allowed initiators").fill("iqn.2026-01.example.lab:other");
  await screen.commit("Change Access");
  await screen.shows("lab:other: not logged in", "target-access");
  await expect(client.run(["iscsiadm", "--mode=node", "--login"])).rejects.toThrow(/authorization/);
});
