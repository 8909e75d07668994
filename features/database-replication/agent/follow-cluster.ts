import { setTimeout as pause } from "node:timers/promises";
import { readCrmMon } from "@/agent/pacemaker/live";
import { runCommand } from "@/agent/run-command";
import type { ClusterFollower, FollowedCluster } from "@/agent/tasks/cluster-follower";
import { askResourceAgent } from "@/features/database-replication/agent/ask-resource-agent";
import { readSettings, type StoredSettings } from "@/features/database-replication/agent/read-records";
import { replicationNetworkOf } from "@/features/database-replication/compiler/replication-network";
import { hasDatabase } from "@/features/database-replication/compiler/with-database";
import { type Engine, engineSchema } from "@/features/database-replication/protocol";

/** The agent of a returning node connects before the node has the cluster's CIB. */
const JOIN_SECONDS = 60;
const NO_SUCH_OBJECT = 105;

export const databaseFollower: ClusterFollower = {
  async follow(cluster, timeoutMs) {
    const { node, nodes, configuration } = cluster;
    for (const engine of engineSchema.options) {
      const settings = await readSettings(engine);
      if (!settings) continue;
      if (hasDatabase(configuration, engine)) {
        const change = changeOfMembers(settings, nodes);
        if (change) await askResourceAgent("follow", { engine, node, ...change }, timeoutMs);
      } else if (await isGoneFromCluster(engine, node))
        await askResourceAgent("catch-up", { engine, node }, timeoutMs);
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

/** Pacemaker must agree: a console that was restored from a backup may not know a database that exists. */
async function isGoneFromCluster(engine: Engine, node: string): Promise<boolean> {
  const deadline = performance.now() + JOIN_SECONDS * 1000;
  while (!(await hasJoined(node))) {
    if (performance.now() > deadline) return false;
    await pause(1000);
  }
  const path = `//primitive[@provider='understudy'][@type='database']//nvpair[@name='engine'][@value='${engine}']`;
  const { exitCode } = await runCommand("cibadmin", ["--query", "--xpath", path], { accept: "any" });
  return exitCode === NO_SUCH_OBJECT;
}

const hasJoined = (node: string): Promise<boolean> =>
  readCrmMon().then(
    ({ dc, quorate, nodes }) =>
      dc !== null &&
      quorate &&
      nodes.some(({ name, online, pending }) => name === node && online && !pending),
    () => false,
  );
