import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { openStorageScreen } from "@/e2e/storage-screen";
import type { Protection } from "@/features/storage/replicated-disks/protocol";
import { makeWebCluster, openStand, type Stand, type WebCluster } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";

const nodes = ["alpha", "bravo"] as const;
const operations = [
  ["monitor", "10s", "20s", "Promoted"],
  ["monitor", "11s", "20s", "Unpromoted"],
  ["start", "0", "240s"],
  ["promote", "0", "90s"],
  ["demote", "0", "90s"],
  ["stop", "0", "100s"],
].map(
  ([name, interval, timeout, role], index) =>
    `<op id="Data-op-${index}" name="${name}" interval="${interval}" timeout="${timeout}" ${role ? `role="${role}"` : ""}/>`,
);
const meta = ["promotable", "notify"].map(
  (name) => `<nvpair id="Data-clone-${name}" name="${name}" value="true"/>`,
);
const clone = `<clone id="Data-clone"><meta_attributes id="Data-clone-meta">${meta.join("")}</meta_attributes>
  <primitive id="Data" class="ocf" provider="linbit" type="drbd">
    <instance_attributes id="Data-parameters"><nvpair id="Data-r0" name="drbd_resource" value="r0"/></instance_attributes>
    <operations>${operations.join("")}</operations>
  </primitive></clone>`;

/** As an administrator sets it up by hand. */
const drbdFile = (addresses: readonly string[]) => `resource r0 {
  net { protocol C; timeout 30; ping-int 3; connect-int 5; ping-timeout 10; }
  device /dev/drbd0; disk /dev/own0; meta-disk internal;
  on alpha { address ${addresses[0]}:7789; }
  on bravo { address ${addresses[1]}:7789; }
}
`;

let stand: Stand;
let cluster: WebCluster;
beforeAll(async () => {
  stand = await openStand({ name: `drbd-${process.pid}`, servers: 2, kernel: "uml" });
  cluster = await makeWebCluster(stand, { name: "data", hosts: [...nodes] });
  const hosts = nodes.map((name) => stand.lab.host(name));
  const file = drbdFile(hosts.map(({ addresses }) => addresses.private));
  for (const host of hosts) {
    await host.writeFile("/etc/drbd.d/r0.res", file);
    await host.run(["modprobe", "drbd"]);
    await host.run(["drbdadm", "create-md", "--force", "r0"]);
    await host.run(["drbdadm", "up", "r0"]);
  }
  await run("alpha", "drbdadm", "wait-connect", "r0");
  await run("alpha", "drbdadm", "--", "--clear-bitmap", "new-current-uuid", "r0/0");
  // Not the first node, which the console could name by chance.
  await run("bravo", "drbdadm", "primary", "r0");
  await run("alpha", "cibadmin", "--create", "--scope", "resources", "--xml-text", clone);
  await stand.client.operate({ type: "cluster.take-over-changes", clusterId: cluster.id });
}, 500_000);
afterAll(async () => {
  await stand?.close();
});

const run = (host: string, ...argv: string[]) => stand.lab.host(host).run(argv);
const write = (host: string, block: number) =>
  run(host, "dd", "if=/dev/urandom", "of=/dev/drbd0", "bs=4k", "count=1", `seek=${block}`, "conv=fsync");

/** A digest of a block, as it is on the disk. */
const read = async (host: string, block: number) => {
  const file = "/run/block";
  await run(host, "dd", "if=/dev/drbd0", `of=${file}`, "bs=4k", "count=1", `skip=${block}`, "iflag=direct");
  return run(host, "sha256sum", file);
};

/** Waits until the console shows it so, and answers what it says of the cluster then. */
const isShown = (wanted: Protection) =>
  stand.client.waitForState(`the disk is ${wanted}`, 60, ({ clusters }) => {
    const found = clusters[cluster.id];
    const [disk] = found?.replicatedDisks ?? [];
    const state = wanted === "protected" ? "up" : "degraded";
    if (!found || !disk?.node || disk.state !== wanted || found.state !== state) return null;
    const troubles = found.attention.filter(({ kind }) => kind === "disk-not-protected");
    return { node: disk.node, survives: found.survives, troubles: troubles.map(({ phrase }) => phrase.code) };
  });

const roleOn = (node: string) => run(node, "drbdadm", "role", "r0");
const diskOn = (node: string) => run(node, "drbdadm", "dstate", "r0");
const well = { survives: 1, troubles: [] };

/** The node that uses the disk, and the other one. */
async function findNodes(): Promise<{ owner: string; standby: string }> {
  const owner = await until("a node uses the disk", 120, async () => {
    const roles = await Promise.all(nodes.map((node) => roleOn(node).catch(() => "")));
    return nodes.find((_, index) => roles[index]?.startsWith("Primary"));
  });
  return { owner, standby: owner === "alpha" ? "bravo" : "alpha" };
}

/** Both nodes write without each other, and then meet again. */
async function changeBoth(): Promise<{ owner: string; standby: string }> {
  const { owner, standby } = await findNodes();
  await run(standby, "drbdadm", "disconnect", "r0");
  await write(owner, 1);
  await run(standby, "drbdadm", "primary", "--force", "r0");
  await write(standby, 2);
  await run(standby, "drbdadm", "secondary", "r0");
  await run(standby, "drbdadm", "connect", "r0");
  return { owner, standby };
}

it("a disk that others replicate is shown as protected, and as not protected without the other node", async () => {
  const { owner, standby } = await findNodes();
  expect(await isShown("protected")).toMatchObject(well);
  await run(standby, "drbdadm", "disconnect", "r0");
  await write(owner, 0);
  expect(await isShown("apart")).toEqual({ node: owner, survives: 0, troubles: ["attention.disk-alone"] });
  await run(standby, "drbdadm", "connect", "r0");
  expect(await isShown("protected")).toMatchObject(well);
}, 300_000);

it("after both nodes wrote and the owner crashes, the old data is not used, also while the agents are off", async () => {
  const { owner, standby } = await changeBoth();
  expect(owner).toBe("bravo");
  const troubles = ["attention.disk-both-changed"];
  expect(await isShown("both-changed")).toEqual({ node: owner, survives: 0, troubles });
  await until("the old copy is marked", 30, async () => (await diskOn(standby)).startsWith("Outdated"));
  await write(owner, 3);
  const written = await read(owner, 3);

  for (const node of nodes) await run(node, "systemctl", "stop", "understudy-agent");
  await stand.lab.host(owner).crash();
  await until("the owner is known to be off", 60, async () =>
    (await run(standby, "crm_node", "--list")).includes(`${owner} lost`),
  );
  await run(standby, "crm_resource", "--wait", "--timeout=60s");
  expect(await roleOn(standby)).toMatch(/^Secondary/);

  await until("the owner uses its data again", 180, async () =>
    (await roleOn(owner).catch(() => "")).startsWith("Primary"),
  );
  expect(await read(owner, 3)).toBe(written);
  expect(await roleOn(standby)).toMatch(/^Secondary/);
  await run(standby, "systemctl", "start", "understudy-agent");
}, 500_000);

it("the data to keep is chosen on the screen", async () => {
  const { owner } = await findNodes();
  expect(await isShown("both-changed")).toMatchObject({ node: owner });
  const screen = await openStorageScreen(stand, cluster.id);
  onTestFinished(screen.close);
  await screen.page.goto(`${stand.console.url}/clusters/${cluster.id}`);
  await screen.press("Choose Data to Keep…");
  await screen.dialog.getByRole("radio", { name: owner }).check();
  await screen.dialog.getByLabel(/I accept the loss/).check();
  await screen.commit(`Use the Copy of ${owner}`);
  expect(await isShown("protected")).toMatchObject(well);
}, 300_000);
