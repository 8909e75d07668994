import { afterAll, beforeAll, expect, it } from "vitest";
import { DatabaseClient } from "@/features/database-replication/testing/database-client";
import { answeredBy } from "@/features/load-balancing/testing/clients";
import { installOffered } from "@/lab/install-offered";
import type { LabHost } from "@/lab/lab";
import { makeCluster, openStand, type Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";
import { groupAddress, webGroup } from "@/lab/stand/web-cluster";

// One crash serves all three tests, to keep `npm test` short. The features' long tests cover the rest.

const NODES = ["alpha", "bravo"];
const UPLOADS = "/var/www/html/uploads";
const patient = { seconds: 240 };

let stand: Stand;
let clusterId: string;
let alpha: LabHost;
let bravo: LabHost;
let shop: DatabaseClient;

const filesAddress = () => groupAddress(stand.lab, 0);
const farm = () => ({ host: groupAddress(stand.lab, 3), port: 80 });
const runsOn = (resource: string, { name }: LabHost) =>
  until(`${resource} runs on ${name}`, 90, async () =>
    (await bravo.run(["crm_resource", "--resource", resource, "--locate"])).includes(`running on: ${name}`),
  );

async function makeDatabase(): Promise<void> {
  shop = new DatabaseClient("postgresql", "Shop", groupAddress(stand.lab, 1), "", bravo);
  await shop.seed(alpha);
  const { engine, name, address } = shop;
  await stand.client.operate(
    { type: "database.create", clusterId, name, engine, address, source: "alpha", network: "private" },
    patient,
  );
}

/** The agents install Unison by themselves. */
async function makeFolder(): Promise<void> {
  await alpha.run(["mkdir", UPLOADS]);
  await stand.client.operate(
    { type: "folder.synchronise", clusterId, group: "Web", settings: { directory: UPLOADS } },
    patient,
  );
  await runsOn("Web-Sync", alpha);
  await alpha.writeFile(`${UPLOADS}/order.txt`, "written on alpha");
}

async function makeFarm(): Promise<void> {
  await stand.client.operate(
    {
      type: "farm.create",
      clusterId,
      name: "Site",
      address: farm().host,
      mechanism: "shares",
      settings: {
        servers: NODES,
        rules: [{ protocol: "tcp", from: 80, to: 80 }],
        check: { kind: "http", port: 80 },
      },
    },
    patient,
  );
  await answeredBy(farm(), NODES);
}

async function crashAlphaUnderWriter(): Promise<void> {
  await until("bravo has the file", 60, () => bravo.run(["cat", `${UPLOADS}/order.txt`]));
  await stand.client.waitForState("the database is protected", 120, ({ clusters }) =>
    clusters[clusterId]?.databases.some(({ state }) => state === "protected"),
  );
  await runsOn("Shop", alpha);
  // Fencing restarts alpha. Without the cluster service, only a failover can bring the services back.
  await alpha.run(["systemctl", "disable", "pacemaker", "corosync"]);
  let hasCrashed = false;
  const writing = shop.writeUntil(() => hasCrashed);
  try {
    await until("writes arrive", 60, async () => Number(await shop.ask("select count(*) from orders")) > 50);
    await alpha.crash();
  } finally {
    hasCrashed = true;
    await writing;
  }
}

beforeAll(async () => {
  stand = await openStand({ name: `failovers-${process.pid}`, servers: 2 });
  [alpha, bravo] = [stand.lab.host("alpha"), stand.lab.host("bravo")];
  await Promise.all(
    stand.lab.hosts.map(async (host) => {
      await installOffered(host, ["postgresql", "openssh-server"]);
      await host.run(["systemctl", "disable", "postgresql"]);
      await host.run(["systemctl", "start", "postgresql", "ssh", "nginx"], { timeoutMs: 60_000 });
    }),
  );
  // nginx runs on both nodes for the farm, so the folder's group has only an address.
  const web = webGroup(filesAddress());
  const groups = [{ ...web, preferredOwners: NODES, resources: web.resources.slice(0, 1) }];
  clusterId = (await makeCluster(stand, { name: "failovers", hosts: NODES, groups })).id;
  await makeDatabase();
  await makeFolder();
  await makeFarm();
  await crashAlphaUnderWriter();
});
afterAll(() => stand?.close());

it("a replicated database is promoted on the survivor, takes writes and has every acknowledged row", async () => {
  await runsOn("Shop", bravo);
  expect(shop.acknowledged.size).toBeGreaterThan(40);
  expect((await shop.takeLoss()).rows).toBe(0);
  await until("a write succeeds", 60, () =>
    shop.ask("insert into orders values (-1) on conflict do nothing; select 1"),
  );
});

it("a synchronised folder is served by the survivor, with the file that the crashed node wrote", async () => {
  await runsOn("Web-Sync", bravo);
  const answer = await until("the group's address answers", 60, () =>
    fetch(`http://${filesAddress()}/uploads/order.txt`, { signal: AbortSignal.timeout(2000) }),
  );
  expect(await answer.text()).toBe("written on alpha");
});

it("the survivor of a farm answers the crashed node's clients too", async () => {
  await runsOn("Site-Balancer", bravo);
  await answeredBy(farm(), ["bravo"]);
});
