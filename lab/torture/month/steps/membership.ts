import { adapters } from "@/lab/layout";
import { joinServer } from "@/lab/stand/join-servers";
import { startAsNewMachine } from "@/lab/stand/new-machine";
import { until } from "@/lab/stand/until";
import { cableOf, networkOn } from "@/lab/torture/month/cables";
import type { Scene } from "@/lab/torture/month/scene";
import { switchOff } from "@/lab/torture/month/steps/faults";
import { isShownProtected, nodeCount, type Step } from "@/lab/torture/month/steps/step";

/** A connected server of this name that is in no cluster, and has none configured. */
const freeServer = ({ place }: Scene, name: string): Promise<string> =>
  place.stand.client.waitForState(
    `${name} is free`,
    120,
    ({ servers }) =>
      Object.values(servers).find(
        ({ hostname, clusterId, connection, report }) =>
          hostname === name &&
          !clusterId &&
          connection === "connected" &&
          report?.existingCluster.corosyncConf === false,
      )?.id,
  );

export const membership = {
  evict: {
    weight: 2,
    isPossible: (turn) => nodeCount(turn) > 1,
    async play({ scene, clusterId, node }) {
      if (await scene.ask({ type: "node.evict", clusterId, node, confirmName: node, reason: "retired" }))
        scene.evicted.add(node);
    },
  },
  "add-node": {
    weight: 4,
    isPossible: (turn) => nodeCount(turn) < turn.scene.place.servers.length,
    async play({ scene, clusterId, cluster, pick }) {
      const host = scene.host(pick(scene.place.servers.filter((name) => !cluster.nodes[name])));
      const { name, addresses } = host;
      const cable = cableOf(cluster);
      await scene.repairHost(name);
      if (scene.evicted.delete(name)) await scene.requireNoLeftovers(name, "node");
      const isAdded = await scene.ask({
        type: "cluster.add-node",
        clusterId,
        serverId: await freeServer(scene, name),
        interfaces: {
          [networkOn(cluster, "public")]: { adapter: "eth0", address: addresses.public },
          [networkOn(cluster, cable)]: { adapter: adapters[cable], address: addresses[cable] },
        },
        plugs: { "power-switch": name },
      });
      if (isAdded) await scene.addCopy(name);
    },
  },
  /** The disk of the old machine is lost, so it is played only while the console shows two copies as up to date. */
  "replace-server": {
    weight: 1,
    mayFailOver: true,
    isPossible: isShownProtected,
    async play(turn) {
      const { scene, clusterId, node } = turn;
      if (!(await switchOff(turn))) return;
      if (!(await scene.serves(90)))
        return scene.violated(`the application was shown as protected, but needs ${node}`);
      const host = scene.host(node);
      const { client } = scene.place.stand;
      await startAsNewMachine(host);
      scene.agentless.delete(node);
      await scene.subject.prepare(host);
      await joinServer(client, host);
      const serverId = await freeServer(scene, node);
      await until(`${node} is replaced`, 60, () =>
        scene.ask({
          type: "node.replace-server",
          clusterId,
          node,
          serverId,
          confirmName: node,
          reason: "dead",
        }),
      );
    },
  },
} satisfies Record<string, Step>;
