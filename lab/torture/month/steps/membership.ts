import { join } from "node:path";
import { folderOf } from "@/lab/lab-record";
import { command } from "@/lab/run-command";
import { joinServer } from "@/lab/stand/join-servers";
import { until } from "@/lab/stand/until";
import { type Scene, SERVERS } from "@/lab/torture/month/scene";
import { nodeCount, type Step } from "@/lab/torture/month/steps/step";
import { isUpToDate } from "@/protocol/application";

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
    isPossible: (turn) => nodeCount(turn) < SERVERS.length,
    async play({ scene, clusterId, cluster, dataSet, pick }) {
      const host = scene.host(pick(SERVERS.filter((name) => !cluster.nodes[name])));
      const { name, addresses } = host;
      await host.start();
      await host.plug("private");
      if (scene.agentless.delete(name)) await host.exec(["systemctl", "start", "understudy-agent"]);
      if (scene.evicted.delete(name)) await scene.requireNoLeftovers(name);
      const isAdded = await scene.ask({
        type: "cluster.add-node",
        clusterId,
        serverId: await freeServer(scene, name),
        interfaces: {
          public: { adapter: "eth0", address: addresses.public },
          private: { adapter: "eth1", address: addresses.private },
        },
        plugs: { "power-switch": name },
      });
      const request = isAdded && scene.subject.addCopy?.(clusterId, dataSet.resource, name);
      if (request) await scene.ask(request);
    },
  },
  /** The disk of the old machine is lost, so it is played only while the console shows two copies as up to date. */
  "replace-server": {
    weight: 1,
    isPossible: ({ cluster, dataSet }) =>
      (cluster.survives ?? 0) > 0 && dataSet.copies.filter(isUpToDate).length > 1,
    async play({ scene, clusterId, node }) {
      if (
        !(await scene.ask({
          type: "node.fence",
          clusterId,
          node,
          action: "off",
          confirmName: node,
          reason: "dead",
        }))
      )
        return;
      if (!(await scene.serves(90)))
        return scene.violated(`the application was shown as protected, but needs ${node}`);
      const host = scene.host(node);
      const { lab, client } = scene.place.stand;
      await command(["umount", "--lazy", join(folderOf(lab.name), node)]);
      await host.start();
      await host.booted();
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
