import type { ClusterFollower, FollowedCluster } from "@/agent/tasks/cluster-follower";
import { askResourceAgent } from "@/features/database-replication/agent/ask-resource-agent";
import { readSettings, type StoredSettings } from "@/features/database-replication/agent/read-records";
import { replicationNetworkOf } from "@/features/database-replication/compiler/replication-network";
import { hasDatabase } from "@/features/database-replication/compiler/with-database";
import { engineSchema } from "@/features/database-replication/protocol";

export const databaseFollower: ClusterFollower = {
  async follow(cluster, timeoutMs) {
    const { node, nodes, configuration } = cluster;
    for (const engine of engineSchema.options) {
      const settings = await readSettings(engine);
      if (!settings) continue;
      if (hasDatabase(configuration, engine)) {
        const change = changeOfMembers(settings, nodes);
        if (change) await askResourceAgent("follow", { engine, node, ...change }, timeoutMs);
      } else await askResourceAgent("catch-up", { engine, node }, timeoutMs);
    }
  },
  async leave(timeoutMs) {
    for (const engine of engineSchema.options) {
      const settings = await readSettings(engine);
      if (settings) await askResourceAgent("retire", { engine, node: settings.node }, timeoutMs);
    }
  },
};

/** The replication network, and each node's address in it. null: the stored settings fit. */
export function changeOfMembers(
  settings: StoredSettings,
  nodes: FollowedCluster["nodes"],
): { network: string | null; addresses: Record<string, string | null> } | null {
  const network = replicationNetworkOf(settings, nodes);
  const addresses = Object.fromEntries(
    nodes.map((node) => [node.name, (network && node.addresses[network]) ?? null]),
  );
  const fits = Object.entries(settings.nodes).every(
    ([name, address]) => Object.hasOwn(addresses, name) && (addresses[name] ?? address) === address,
  );
  return fits && network === (settings.network ?? null) ? null : { network, addresses };
}
