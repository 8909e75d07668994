import { mkdir, rmdir } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { folderOf } from "@/lab/lab-record";
import { command } from "@/lab/run-command";
import { changeDefinition } from "@/lab/stand/cluster-commands";
import { joinServer, joinServers } from "@/lab/stand/join-servers";
import { startAsNewMachine } from "@/lab/stand/new-machine";
import { nginxPid } from "@/lab/stand/nginx";
import { makeCluster, makeWebCluster, openStand, type Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";

const LONG = { seconds: 240 };
const CLIENTS = "/var/lib/understudy/witness-clients";
let stand: Stand;
let clusterId: string;
let witnessId: string;
let witnessPid: string;

const host = (name: string) => stand.lab.host(name);
const quorumOf = async (name: string) => (await host(name).exec(["corosync-quorumtool", "-s"])).stdout;
const pidOfWitness = () => host("charlie").run(["systemctl", "show", "--property=MainPID", "corosync-qnetd"]);
const keyOf = (name: string) => host(name).run(["sha256sum", "/etc/corosync/authkey"]);
const bravo = () => ({ clusterId, node: "bravo", confirmName: "bravo", reason: "A test" });
const freeBravo = () =>
  stand.client.waitForState(
    "bravo is free",
    60,
    ({ servers }) =>
      Object.values(servers).find(
        (each) =>
          each.hostname === "bravo" &&
          !each.clusterId &&
          each.connection === "connected" &&
          each.report?.existingCluster.corosyncConf === false,
      )?.id,
  );

async function addWitness(id: string) {
  const witness = { serverId: witnessId, address: host("charlie").addresses.public };
  await changeDefinition(stand.client, id, [{ type: "set-witness", witness }], LONG);
}

beforeAll(async () => {
  stand = await openStand({ name: `leave-${process.pid}`, servers: 5 });
  witnessId = (await joinServers(stand.client, [host("charlie")])).get("charlie") ?? "";
  await addWitness((await makeCluster(stand, { name: "other", hosts: ["delta", "echo"] })).id);
  witnessPid = await pidOfWitness();
  clusterId = (await makeWebCluster(stand, { name: "pair", hosts: ["alpha", "bravo"] })).id;
  await addWitness(clusterId);
}, 400_000);
afterAll(() => stand?.close());

/** Its agent stays off at the next boot: nothing may depend on a clean-up that comes in time. */
async function switchOffBravo() {
  await host("bravo").run(["systemctl", "disable", "understudy-agent"]);
  await stand.client.operate({ type: "node.fence", action: "off", ...bravo() }, LONG);
  await stand.client.waitForState("bravo is off", 90, ({ clusters }) => {
    const { nodes, groups } = clusters[clusterId] ?? {};
    return (
      nodes?.bravo?.state === "down" && nodes.bravo.agent === "silent" && groups?.Web?.state === "online"
    );
  });
}

async function expectHarmlessAndCleaned() {
  await host("bravo").start();
  await until("the witness has refused bravo, whose Pacemaker has decided", 120, async () => {
    const { stdout } = await host("bravo").exec([
      "sh",
      "-c",
      "crm_mon -1; journalctl -b -u corosync-qdevice",
    ]);
    expect(await quorumOf("bravo")).not.toMatch(/Quorate:\s+Yes/);
    return /partition WITHOUT quorum/.test(stdout) && /SSL peer|Unhandled error when reading/.test(stdout);
  });
  expect(await quorumOf("bravo")).toMatch(/Nodes:\s+1.*Quorate:\s+No/s);
  expect((await host("bravo").exec(["pidof", "nginx"])).code).toBe(1);
  expect(await host("bravo").run(["stonith_admin", "--history=alpha"])).not.toContain("alpha");
  expect(await pidOfWitness()).toBe(witnessPid);
  expect(await quorumOf("delta")).toMatch(/Total votes:\s+3/);

  await host("bravo").run(["systemctl", "enable", "--now", "understudy-agent"]);
  await freeBravo();
  expect(
    await host("bravo").run([
      "find",
      "/etc/corosync",
      "-name",
      "authkey",
      "-o",
      "-name",
      "*.db",
      "-path",
      "*qdevice*",
    ]),
  ).toBe("");
}

const findingsOf = ({ steps }: Awaited<ReturnType<Stand["client"]["operate"]>>) =>
  steps.filter(({ state }) => state !== "succeeded").map(({ finding, title }) => finding?.code ?? title.code);

it("a witness learns of keys that it signed before it kept a register", async () => {
  const serverId = (await stand.client.state()).clusters[clusterId]?.nodes.bravo?.serverId ?? "";
  await host("charlie").run(["rm", "--recursive", `${CLIENTS}/${serverId}`]);
  await host("bravo").run(["systemctl", "restart", "understudy-agent"]);
  await until("the key is registered", 60, () => host("charlie").run(["ls", `${CLIENTS}/${serverId}`]));
}, 120_000);

it("a node that was off at its eviction gets no vote, and is cleaned (L12)", async () => {
  await switchOffBravo();
  const [server, key] = [await nginxPid(host("alpha")), await keyOf("alpha")];
  const evicted = await stand.client.operate({ type: "node.evict", ...bravo() }, LONG);
  await expectHarmlessAndCleaned();
  expect(findingsOf(evicted)).toEqual(["application.cleaned-later"]);
  expect(await keyOf("alpha")).not.toBe(key);
  expect(await nginxPid(host("alpha"))).toBe(server);
}, 400_000);

it("it is added again only with a plug that the fence device knows, and gets a key that works", async () => {
  const { addresses } = host("bravo");
  const interfaces = {
    public: { adapter: "eth0", address: addresses.public },
    private: { adapter: "eth1", address: addresses.private },
  };
  const request = { type: "cluster.add-node", clusterId, serverId: await freeBravo(), interfaces } as const;
  await expect(
    stand.client.operate({ ...request, plugs: { "power-switch": "brvo" } }, LONG),
  ).rejects.toMatchObject({
    problem: { code: "add-node.not-fenceable" },
  });
  expect(await host("alpha").run(["crm_node", "--list"])).not.toContain("bravo");
  await stand.client.operate({ ...request, plugs: { "power-switch": "bravo" } }, LONG);
  await addWitness(clusterId);
  expect(await quorumOf("bravo")).toMatch(/Total votes:\s+3/);
}, 400_000);

/** Keeps the disk of bravo, which is off. Returns how to give it back. */
async function keepDisk(name: string) {
  const [disk = "", kept = ""] = ["bravo", name].map((each) => join(folderOf(stand.lab.name), each));
  await mkdir(kept);
  await command(["mount", "--bind", disk, kept]);
  return async () => {
    await command(["umount", "--lazy", disk]);
    await command(["mount", "--bind", kept, disk]);
    await command(["umount", kept]);
    await rmdir(kept);
  };
}

let useNewServer: () => Promise<void>;

it("a server that was replaced neither joins nor gets a vote, and is cleaned (L12)", async () => {
  await switchOffBravo();
  const server = await nginxPid(host("alpha"));
  const useOldServer = await keepDisk("old");
  await startAsNewMachine(host("bravo"));
  await joinServer(stand.client, host("bravo"));
  const serverId = await freeBravo();
  const replaced = await stand.client.operate({ type: "node.replace-server", serverId, ...bravo() }, LONG);
  expect(findingsOf(replaced)).toEqual(["application.cleaned-later"]);
  expect(await quorumOf("bravo")).toMatch(/Total votes:\s+3/);

  // The lab has one place for both servers.
  await switchOffBravo();
  useNewServer = await keepDisk("new");
  await useOldServer();
  await expectHarmlessAndCleaned();
  expect(await nginxPid(host("alpha"))).toBe(server);
}, 600_000);

it("a node that was off when its cluster was destroyed starts nothing, and is cleaned (L12)", async () => {
  await host("bravo").crash();
  await useNewServer();
  const destroyed = await stand.client.operate(
    { type: "cluster.destroy", clusterId, confirmName: "pair", reason: "A test" },
    LONG,
  );
  expect(findingsOf(destroyed)).toEqual(["application.cleaned-later"]);
  await expectHarmlessAndCleaned();
}, 400_000);
