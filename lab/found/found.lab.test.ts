import { afterAll, beforeAll, expect, it } from "vitest";
import { adoptAndChange } from "@/lab/found/change-found-cluster";
import { clusterKinds } from "@/lab/found/cluster-kinds";
import { CONF } from "@/lab/found/make-cluster";
import { build } from "@/lab/stand/build";
import { openStand, type Stand } from "@/lab/stand/stand";

let stand: Stand;
beforeAll(async () => {
  await build(() => {});
  stand = await openStand({ name: `found-${process.pid}`, servers: 3 });
});
afterAll(() => stand?.close());

/** One tool here; every-tool.found.test.ts tries them all. */
it("a cluster made with pcs is adopted and changed, and the engine agrees after each step", async () => {
  await adoptAndChange(stand, clusterKinds["pcs with knet"]);
  const conf = await stand.lab.host("alpha").run(["cat", CONF]);
  expect(conf).toContain("cluster_uuid");
  expect(conf).not.toMatch(/device|two_node|expected_votes/);
}, 600_000);
