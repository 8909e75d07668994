import { Person } from "@/e2e/person";
import { locate, type Stand, test as standing, type WebCluster } from "@/e2e/stand";
import { clusterEvidence } from "@/lab/stand/cluster-evidence";
import { makeWebCluster } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";
import { fetchPage } from "@/lab/stand/web-page";

/** All situations must be cured in at most this many clicks. */
export const CLICKS = 3;
export const NAMES = ["alpha", "bravo", "charlie"] as const;

/** A cluster "trio" of three nodes with the group Web, healthy when a test begins. One is made per worker. */
export const test = standing.extend<{ person: Person; trio: WebCluster }, { madeTrio: WebCluster }>({
  madeTrio: [
    async ({ stand }, use) => use(await makeWebCluster(stand, { name: "trio", hosts: [...NAMES] })),
    { scope: "worker", timeout: 300_000 },
  ],
  trio: async ({ stand, madeTrio }, use) => {
    await isWell(stand, madeTrio).catch(async (cause) => {
      throw new Error(`The previous test left the cluster unwell.\n${await clusterEvidence(stand.lab)}`, {
        cause,
      });
    });
    await use(madeTrio);
  },
  person: async ({ signedIn }, use) => use(new Person(signedIn)),
});

/** Waits until all nodes are up and Web is served, and clears old failures. */
async function isWell(stand: Stand, { id, address }: WebCluster): Promise<void> {
  await stand.client.waitForState("trio is well", 120, ({ clusters }) => {
    const cluster = clusters[id];
    const nodes = Object.values(cluster?.nodes ?? {});
    return (
      nodes.length === NAMES.length &&
      nodes.every(({ state }) => state === "up") &&
      cluster?.groups.Web?.state === "online"
    );
  });
  // Failures of the previous test must not keep Web away from a node.
  if ((await stand.client.state()).clusters[id]?.failures.length !== 0)
    await stand.client.operate({ type: "cluster.clean", clusterId: id });
  await served(address);
}

/** The node that serves Web, as a client sees it. */
export const served = (address: string, seconds = 90): Promise<string> =>
  until(
    `http://${address}/ is served`,
    seconds,
    async () => /^served by (\w+)$/.exec((await fetchPage(address)) ?? "")?.[1],
  );

/** Waits until Pacemaker and a client agree on which node serves Web. */
export async function isServed(stand: Stand, { address }: WebCluster, askedOn: string): Promise<string> {
  const node = await served(address);
  await until("Pacemaker says the same", 30, async () => {
    const [found] = await locate(stand, askedOn, "Web-Server");
    return found === (await served(address, 10));
  });
  return node;
}

export const others = (node: string): [string, string] => {
  const [one = "", other = ""] = NAMES.filter((name) => name !== node);
  return [one, other];
};
