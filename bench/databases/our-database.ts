import { type Contestant, installPostgres, type Pair, seed, withFirst } from "@/bench/databases/contestant";
import { makeCluster, type Stand } from "@/lab/stand/stand";
import { groupAddress } from "@/lab/stand/web-cluster";

/** Cluster and database with the wizards' defaults. */
export async function makeOurDatabase(stand: Stand, hosts: Pair): Promise<Contestant> {
  const { client, lab } = stand;
  const [first] = hosts;
  await Promise.all(hosts.map(installPostgres));
  for (const host of hosts) await host.run(["systemctl", "start", "postgresql"]);
  await seed(first);
  const { id: clusterId } = await makeCluster(stand, {
    name: "ours",
    isLikeWizard: true,
    hosts: hosts.map(({ name }) => name),
  });
  const address = groupAddress(lab);
  await client.operate(
    {
      type: "database.create",
      admitClients: true,
      clusterId,
      name: "Shop",
      engine: "postgresql",
      address,
      readAddress: null,
      source: first.name,
      network: "private",
    },
    { seconds: 300 },
  );
  return {
    hosts,
    address,
    async ready() {
      const primary = await client.waitForState("a protected database", 120, ({ clusters }) => {
        return (
          clusters[clusterId]?.databases.find(({ state }) => state === "protected")?.primary ?? undefined
        );
      });
      return withFirst(hosts, primary);
    },
    switchOver: (_from, to) =>
      client.operate({ type: "group.move", clusterId, group: "Shop", node: to.name }),
  };
}
