import { testFailures } from "@/e2e/failure-scenes";
import { test } from "@/e2e/stand";
import { DatabaseClient } from "@/features/database-replication/testing/database-client";
import { makeThreeApplications, threeAddresses } from "@/lab/stand/three-applications";

test.use({ standName: "failovers", checksServices: true });

/** The farm, which keeps serving, and the parts of the database. */
const unnamed = /Site|Replicas|Shop-Database/;

testFailures(async (stand) => {
  const [alpha, addresses] = [stand.lab.host("alpha"), threeAddresses(stand)];
  const shop = new DatabaseClient("postgresql", "Shop", addresses.Shop, "", alpha);
  return {
    clusterId: await makeThreeApplications(stand, "pair", () => shop.seed(alpha)),
    services: {
      Shop: { address: addresses.Shop, port: 5432 },
      Web: { address: addresses.Web, port: 80 },
      Site: { address: addresses.Site, port: 80, isFarm: true },
    },
    outdate: (standby) => standby.run(["systemctl", "stop", "pacemaker"], { timeoutMs: 120_000 }),
  };
}, unnamed);
