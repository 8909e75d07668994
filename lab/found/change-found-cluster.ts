import { deepStrictEqual, rejects } from "node:assert";
import type { ClusterKind, Hosts } from "@/lab/found/cluster-kinds";
import { FoundCluster, join } from "@/lab/found/found-cluster";
import { FENCE_DEVICE, nodeNameOf } from "@/lab/found/found-resources";
import { CONF } from "@/lab/found/make-cluster";
import type { Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";
import type { Edit } from "@/protocol/edit";
import { timingSchema } from "@/protocol/timing";

interface Scene extends Pick<Stand, "lab"> {
  cluster: FoundCluster;
  kind: ClusterKind;
  hosts: Hosts;
  /** Of the two nodes. */
  names: [string, string];
  /** Of the third host. */
  serverId: string;
}

/** Makes a cluster with another tool, adopts it, and does what an administrator does in its first days on the console. */
export async function adoptAndChange(stand: Stand, kind: ClusterKind): Promise<void> {
  const cluster = await FoundCluster.make(stand, kind);
  const hosts = stand.lab.hosts as Hosts;
  const names = await Promise.all([nodeNameOf(hosts[0]), nodeNameOf(hosts[1])]);
  const scene = { lab: stand.lab, cluster, kind, hosts, names, serverId: await join(stand.client, hosts[2]) };
  for (const step of [
    movePauseAndDrain,
    addAndEvictNode,
    addAndRemoveWitness,
    addNetwork,
    changeTiming,
    losePower,
  ]) {
    try {
      await step(scene);
      await cluster.isHealthy();
    } catch (cause) {
      const asked = [
        ["cat", CONF],
        ["crm_node", "--list"],
        ["crm_mon", "-1"],
        ["journalctl", "-n", "40", "-o", "cat"],
      ];
      const said = await Promise.all(asked.map((argv) => hosts[0].run(argv).catch(String)));
      throw new Error([`${step.name} failed: ${cause}`, ...said].join("\n"), { cause });
    }
  }
}

const confirmed = (node: string) => ({ node, confirmName: node, reason: "the server is retired" });

export async function movePauseAndDrain({ cluster, names }: Pick<Scene, "cluster" | "names">): Promise<void> {
  const { groups } = await cluster.state();
  const otherThan = (name: string | null | undefined) => names[names[0] === name ? 1 : 0];
  const to = otherThan(groups["web.shop"]?.owner);
  const from = otherThan(to);
  const both = names.toSorted();
  const standby = otherThan(groups.ms_db?.owner);
  await cluster.operate({ type: "group.move", group: "web.shop", node: to }, { web: [to] });
  await cluster.operate(
    { type: "group.move-promoted", group: "ms_db", node: standby },
    { promoted: [standby] },
  );
  await cluster.operate({ type: "node.pause", node: from }, { paused: [from], web: [to], database: both });
  await cluster.operate({ type: "node.resume", node: from }, { paused: [] });
  await cluster.operate({ type: "node.drain", node: to }, { paused: [to], web: [from], promoted: [from] });
  await cluster.operate({ type: "node.resume", node: to }, { paused: [], web: [from], database: both });
}

async function addAndEvictNode({ cluster, kind, hosts: [, , third], names, serverId }: Scene): Promise<void> {
  const interfaces = Object.fromEntries(
    Object.values((await cluster.state()).interfaces).map(({ network, adapter }) => [
      network,
      {
        adapter,
        address: kind.addressOf?.(third) ?? third.addresses[adapter === "eth0" ? "public" : "private"],
      },
    ]),
  );
  const plugs: Record<string, string> = kind.fences ? { [FENCE_DEVICE]: third.name } : {};
  await cluster.operate(
    { type: "cluster.add-node", serverId, interfaces, plugs },
    { expectedVotes: 3, votes: 3 },
  );
  await cluster.isHealthy();
  if (kind.fences) await cluster.operate({ type: "fencing.test", device: FENCE_DEVICE }, {});
  await cluster.operate(
    { type: "node.evict", ...confirmed(await nodeNameOf(third)) },
    { expectedVotes: 2, votes: 2, online: names.toSorted() },
  );
}

async function addAndRemoveWitness({ cluster, hosts, serverId }: Scene): Promise<void> {
  const witness = { serverId, address: hosts[2].addresses.public };
  await cluster.edit({ type: "set-witness", witness }, { expectedVotes: 3, votes: 3 });
  await cluster.edit({ type: "set-witness", witness: null }, { expectedVotes: 2, votes: 2 });
}

async function addNetwork({ cluster, lab, hosts, names }: Scene): Promise<void> {
  await lab.addSpareNetwork();
  const edit: Edit = {
    type: "add-network",
    name: "spare",
    description: "",
    enabled: true,
    role: "private",
    subnet: hosts[0].addresses.spare.replace(/\d+$/, "0/24"),
    interfaces: names.map((node, place) => ({
      node,
      adapter: "eth2",
      address: hosts[place]?.addresses.spare ?? "",
    })),
  };
  const before = await hosts[0].run(["cat", CONF]);
  const links = Object.keys((await cluster.state()).networks).length + 1;
  if (!/^\s*transport: udpu/m.test(before)) return cluster.edit(edit, { links });
  // Corosync has a single link over UDP.
  await rejects(cluster.edit(edit, {}), /change the transport to knet/);
  deepStrictEqual(await hosts[0].run(["cat", CONF]), before);
}

const changeTiming = ({ cluster }: Scene): Promise<void> =>
  cluster.edit(
    { type: "set-detection-timing", timing: timingSchema.parse({ tokenMs: 4000 }) },
    { tokenMs: 4000 },
  );

/** Both servers lose power, and only the first can be started again. */
async function losePower({ cluster, hosts: [first, second], names: [back, lost] }: Scene): Promise<void> {
  await Promise.all([first.crash(), second.crash()]);
  await first.start();
  await first.booted();
  await until(
    "the console says that the cluster waits, and offers to go on without the other node",
    120,
    async () =>
      (await cluster.state()).attention.some(
        ({ phrase, remedies }) =>
          phrase.code === "attention.waits-for-all" &&
          remedies.some((remedy) => remedy.do === "confirm-off" && remedy.node === lost),
      ),
  );
  await cluster.operate(
    { type: "node.confirm-off", ...confirmed(lost) },
    { quorate: true, web: [back], promoted: [back], tokenMs: 4000 },
  );
  await cluster.operate({ type: "node.evict", ...confirmed(lost) }, { expectedVotes: 1, web: [back] });
}
