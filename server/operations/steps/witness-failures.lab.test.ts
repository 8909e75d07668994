import { afterAll, beforeAll, expect, it } from "vitest";
import { changeDefinition, evictNode } from "@/lab/stand/cluster-commands";
import { joinServers } from "@/lab/stand/join-servers";
import { nginxPid } from "@/lab/stand/nginx";
import { makeWebCluster, openStand, type Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";

const CONF = "/etc/corosync/corosync.conf";
const WITH_WITNESS = /Total votes:\s+3\s+Quorum:\s+2[\s\S]*A,V,NMW \S+ \(local\)/;
let stand: Stand;
let clusterId: string;
let witness: { serverId: string; address: string };

beforeAll(async () => {
  stand = await openStand({ name: `unwit-${process.pid}`, servers: 3 });
  clusterId = (await makeWebCluster(stand, { name: "pair", hosts: ["alpha", "bravo"] })).id;
  const charlie = stand.lab.host("charlie");
  const servers = await joinServers(stand.client, [charlie]);
  witness = { serverId: servers.get("charlie") ?? "", address: charlie.addresses.public };
});
afterAll(() => stand?.close());

const host = (name: string) => stand.lab.host(name);
const quorumOf = async (name: string) => (await host(name).exec(["corosync-quorumtool", "-s"])).stdout;
const restoreConfiguration = () =>
  stand.client.operate({ type: "cluster.put-back", clusterId }, { seconds: 200 });
const evictBravo = () => evictNode(stand.client, clusterId, "bravo", { seconds: 200 });
const shown = (state: string, agent: boolean) =>
  stand.client.waitForState(`bravo is ${state}`, 90, ({ clusters }) => {
    const found = clusters[clusterId]?.nodes.bravo;
    return found?.state === state && (found.agent === "connected") === agent;
  });

async function setWitness(wanted: typeof witness | null) {
  await changeDefinition(stand.client, clusterId, [{ type: "set-witness", witness: wanted }], {
    seconds: 200,
  });
}

/** Settings for a unit on bravo, until the returned function is called or the node restarts. */
async function override(unit: string, settings: string) {
  const folder = `/run/systemd/system/${unit}.service.d`;
  await host("bravo").run(["mkdir", "-p", folder]);
  await host("bravo").writeFile(`${folder}/fault.conf`, settings);
  await host("bravo").run(["systemctl", "daemon-reload"]);
  return async () => {
    await host("bravo").run(["rm", `${folder}/fault.conf`]);
    await host("bravo").run(["systemctl", "daemon-reload"]);
  };
}

const BOOT_UNITS = ["corosync", "pacemaker", "understudy-agent"];

/** Fencing restarts the server, so its services must not start at boot. */
async function loseBravo() {
  await host("bravo").run(["systemctl", "disable", "--no-reload", "corosync-qdevice", ...BOOT_UNITS]);
  await host("bravo").crash();
}

it("a node keeps quorum and its service if its partner crashes while they connect to the witness", async () => {
  await stand.client.operate({ type: "group.move", clusterId, group: "Web", node: "alpha" });
  const server = await nginxPid(host("alpha"));
  await override("corosync-qdevice", "[Service]\nExecStartPre=/bin/sleep infinity\n");
  const failed = expect(setWitness(witness)).rejects.toThrow();
  await until("alpha has the witness's vote", 90, async () => WITH_WITNESS.test(await quorumOf("alpha")));
  await loseBravo();
  await failed;
  expect(await quorumOf("alpha")).toMatch(/Quorate:\s+Yes[\s\S]*A,V,NMW \S+ \(local\)/);
  expect(await nginxPid(host("alpha"))).toBe(server);

  await until("fencing has restarted bravo", 90, () =>
    host("bravo")
      .run(["systemctl", "enable", "--now", ...BOOT_UNITS], { timeoutMs: 60_000 })
      .then(() => true),
  );
  await shown("up", true);
  await restoreConfiguration();
  for (const node of ["alpha", "bravo"]) {
    expect(await quorumOf(node)).toMatch(/Flags:\s+2Node Quorate/);
    expect((await host(node).exec(["systemctl", "is-active", "corosync-qdevice"])).code).not.toBe(0);
  }
  await stand.client.waitForState("the cluster is up without a witness", 30, ({ clusters }) => {
    return clusters[clusterId]?.state === "up" && clusters[clusterId]?.witness === null;
  });
  expect(await nginxPid(host("alpha"))).toBe(server);
}, 600_000);

it("a failed removal of the witness leaves no node waiting for a vote that it cannot get", async () => {
  await setWitness(witness);
  const repair = await override("corosync-qdevice", "[Unit]\nRefuseManualStop=yes\n");
  await expect(setWitness(null)).rejects.toThrow();
  for (const node of ["alpha", "bravo"]) expect(await quorumOf(node)).toMatch(/Flags:\s+2Node Quorate/);

  await repair();
  await restoreConfiguration();
  for (const node of ["alpha", "bravo"]) expect(await quorumOf(node)).toMatch(WITH_WITNESS);
}, 600_000);

it("Restore Configuration does not interrupt the vote on which a lone node depends", async () => {
  const client = () => host("alpha").run(["systemctl", "show", "--property=MainPID", "corosync-qdevice"]);
  const conf = await host("alpha").run(["cat", CONF]);
  await stand.client.waitForState(
    "the witness votes",
    30,
    ({ clusters }) => clusters[clusterId]?.witness?.state === "up",
  );
  await stand.client.operate({ type: "node.stop-service", clusterId, node: "bravo" });
  await stand.client.waitForState("alpha runs alone, with the witness's vote", 30, ({ clusters }) => {
    const found = clusters[clusterId];
    return found?.nodes.bravo?.state === "down" && found.witness?.state === "up";
  });
  const before = await client();
  await host("alpha").writeFile(CONF, conf.replace("timestamp: off", "timestamp: on"));
  await restoreConfiguration();
  expect(await host("alpha").run(["cat", CONF])).toBe(conf);
  expect(await client()).toBe(before);

  await stand.client.operate({ type: "node.start-service", clusterId, node: "bravo" });
  await shown("up", true);
  await until("bravo has the witness's vote", 30, async () => WITH_WITNESS.test(await quorumOf("bravo")));
}, 300_000);

it("an eviction that fails halfway can be repeated, even if the node is then lost", async () => {
  await override("corosync", "[Unit]\nRefuseManualStop=yes\n");
  await expect(evictBravo()).rejects.toMatchObject({ problem: { code: "cluster.not-removed" } });
  const server = await nginxPid(host("alpha"));
  await loseBravo();
  await shown("down", false);

  await expect(restoreConfiguration()).rejects.toMatchObject({ problem: { code: "witness.not-restorable" } });
  expect(await quorumOf("alpha")).toMatch(/Quorate:\s+Yes/);

  // The second attempt fails later, when the node has left corosync.conf.
  await host("alpha").run(["mount", "--bind", "/bin/false", "/usr/sbin/crm_node"]);
  await expect(evictBravo()).rejects.toThrow(/crm_node/);
  await host("alpha").run(["umount", "--lazy", "/usr/sbin/crm_node"]);
  const { steps } = await evictBravo();
  expect(steps.map(({ finding }) => finding?.code)).toContain("witness.stopped");
  expect((await host("charlie").exec(["systemctl", "is-enabled", "corosync-qnetd"])).code).not.toBe(0);
  expect(await host("alpha").run(["crm_node", "--list"])).not.toContain("bravo");
  expect(await quorumOf("alpha")).toMatch(/Quorate:\s+Yes[\s\S]*Expected votes:\s+1/);
  expect(await nginxPid(host("alpha"))).toBe(server);
}, 600_000);
