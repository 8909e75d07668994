import { installOffered } from "@/lab/install-offered";
import { makeCluster, type Stand } from "@/lab/stand/stand";
import { groupAddress, webGroup } from "@/lab/stand/web-cluster";

const NODES = ["alpha", "bravo"];
const patient = { seconds: 240 };

export const UPLOADS = "/var/www/html/uploads";

export const threeAddresses = ({ lab }: Stand): Record<"Web" | "Shop" | "Site", string> => ({
  Web: groupAddress(lab, 0),
  Shop: groupAddress(lab, 1),
  Site: groupAddress(lab, 3),
});

/**
 * A cluster of alpha and bravo with Web, which has a synchronised folder, the PostgreSQL database Shop and the farm Site.
 * Web and Shop run on alpha. `seed` fills alpha's database before it is replicated. Returns the cluster's id.
 */
export async function makeThreeApplications(
  stand: Stand,
  name: string,
  seed: () => Promise<void>,
  { isLikeWizard = false } = {},
): Promise<string> {
  const { client, lab } = stand;
  const addresses = threeAddresses(stand);
  await Promise.all(
    NODES.map((node) => lab.host(node)).map(async (host) => {
      await installOffered(host, ["postgresql", "openssh-server"]);
      await host.run(["systemctl", "disable", "postgresql"]);
      await host.run(["systemctl", "start", "postgresql", "ssh"], { timeoutMs: 60_000 });
      await host.run(["systemctl", "enable", "--now", "nginx"], { timeoutMs: 60_000 });
    }),
  );
  // nginx runs on both nodes for the farm, so the folder's group has only an address.
  const web = webGroup(addresses.Web);
  const groups = [{ ...web, preferredOwners: NODES, resources: web.resources.slice(0, 1) }];
  const { id: clusterId } = await makeCluster(stand, { name, hosts: NODES, groups, isLikeWizard });

  await seed();
  const database = { name: "Shop", engine: "postgresql", address: addresses.Shop } as const;
  await client.operate(
    {
      type: "database.create",
      admitClients: true,
      clusterId,
      ...database,
      source: "alpha",
      network: "private",
    },
    patient,
  );

  // The agents install Unison by themselves.
  await lab.host("alpha").run(["mkdir", UPLOADS]);
  await client.operate(
    { type: "folder.synchronise", clusterId, group: "Web", settings: { directory: UPLOADS } },
    patient,
  );

  await client.operate(
    {
      type: "farm.create",
      clusterId,
      name: "Site",
      address: addresses.Site,
      mechanism: "shares",
      settings: {
        servers: NODES,
        rules: [{ protocol: "tcp", from: 80, to: 80 }],
        check: { kind: "http", port: 80 },
      },
    },
    patient,
  );
  return clusterId;
}
