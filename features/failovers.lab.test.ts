import { afterAll, beforeAll, expect, it } from "vitest";
import { DatabaseClient } from "@/features/database-replication/testing/database-client";
import { answeredBy } from "@/features/load-balancing/testing/clients";
import type { LabHost } from "@/lab/lab";
import { openStand, type Stand } from "@/lab/stand/stand";
import { makeThreeApplications, threeAddresses, UPLOADS } from "@/lab/stand/three-applications";
import { until } from "@/lab/stand/until";

// One crash serves all tests, to keep `npm test` short. The features' long tests cover the rest.

let stand: Stand;
let clusterId: string;
let alpha: LabHost;
let bravo: LabHost;
let shop: DatabaseClient;

const filesAddress = () => threeAddresses(stand).Web;
const farm = () => ({ host: threeAddresses(stand).Site, port: 80 });
const runsOn = (resource: string, { name }: LabHost) =>
  until(`${resource} runs on ${name}`, 90, async () =>
    (await bravo.run(["crm_resource", "--resource", resource, "--locate"])).includes(`running on: ${name}`),
  );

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
  shop = new DatabaseClient("postgresql", "Shop", threeAddresses(stand).Shop, "", bravo);
  clusterId = await makeThreeApplications(stand, "failovers", () => shop.seed(alpha));
  await runsOn("Web-Sync", alpha);
  await alpha.writeFile(`${UPLOADS}/order.txt`, "written on alpha");
  await answeredBy(farm(), ["alpha", "bravo"]);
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

it("the incident names the applications that moved, and not the farm that kept serving", async () => {
  const notice = await stand.client.waitForState("the failover is listed", 60, ({ clusters }) =>
    clusters[clusterId]?.attention.find(({ kind }) => kind === "failover"),
  );
  expect(notice.causes.map(({ fallback }) => fallback.replace(/, down for .*/, "")).sort()).toEqual([
    "Shop moved to bravo",
    "Web moved to bravo",
  ]);
});

it("the crashed node explains every warning about the applications", async () => {
  const causes = async () => {
    const { attention = [] } = (await stand.client.state()).clusters[clusterId] ?? {};
    return [
      ...new Set(attention.filter((each) => each.applications).map(({ id, causedBy }) => causedBy ?? id)),
    ];
  };
  await expect.poll(causes, { timeout: 60_000, interval: 500 }).toEqual(["node-down:alpha"]);
});
