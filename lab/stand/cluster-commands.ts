import type { LabHost } from "@/lab/lab";
import type { ConsoleClient } from "@/lab/stand/console-client";
import { joinServers } from "@/lab/stand/join-servers";
import type { Edit } from "@/protocol/edit";

type Wait = Parameters<ConsoleClient["operate"]>[1];

/** Applies edits to the current revision. */
export async function changeDefinition(client: ConsoleClient, clusterId: string, edits: Edit[], wait?: Wait) {
  const expectedRevision = (await client.state()).clusters[clusterId]?.revision ?? 0;
  return client.operate({ type: "configuration.change", clusterId, expectedRevision, edits }, wait);
}

/** Joins the host if necessary, and adds it to a cluster that `makeCluster` made. */
export async function addNode(client: ConsoleClient, clusterId: string, host: LabHost, wait?: Wait) {
  const serverId = (await joinServers(client, [host])).get(host.name) ?? "";
  const interfaces = {
    private: { adapter: "eth1", address: host.addresses.private },
    public: { adapter: "eth0", address: host.addresses.public },
  };
  const plugs = { "power-switch": host.name };
  return client.operate({ type: "cluster.add-node", clusterId, serverId, interfaces, plugs }, wait);
}

export const evictNode = (client: ConsoleClient, clusterId: string, node: string, wait?: Wait) =>
  client.operate({ type: "node.evict", clusterId, node, confirmName: node, reason: "A test" }, wait);
