import { afterAll, beforeAll, expect, it } from "vitest";
import { movePauseAndDrain } from "@/lab/found/change-found-cluster";
import { FoundCluster } from "@/lab/found/found-cluster";
import { byHand, CONF } from "@/lab/found/make-cluster";
import { handOutNode } from "@/lab/stand/hand-out-node";
import { openStand, type Stand } from "@/lab/stand/stand";
import { timingSchema } from "@/protocol/timing";

let stand: Stand;
let cluster: FoundCluster;
beforeAll(async () => {
  stand = await openStand({
    name: `older-${process.pid}`,
    servers: 2,
    suite: "bullseye",
    cachePart: "cluster",
  });
  await handOutNode(stand.agentFolder);
});
afterAll(() => stand?.close());

it("a cluster with Pacemaker 2.0 is adopted, and shown as its engine reports it", async () => {
  expect(await stand.lab.host("alpha").run(["pacemakerd", "--version"])).toContain("Pacemaker 2.0.");
  const make = byHand({
    node: ({ name, addresses }, place) => [
      `nodeid: ${place + 1}`,
      `name: ${name}`,
      `ring0_addr: ${addresses.private}`,
    ],
    totem: ["cluster_name: older", "secauth: on", "token: 3000"],
    quorum: ["two_node: 1"],
  });
  cluster = await FoundCluster.make(stand, { make, fences: true });
});

it("it moves, pauses and drains", () => movePauseAndDrain({ cluster, names: ["alpha", "bravo"] }));

it("it takes a group offline and brings it online", async () => {
  await cluster.operate({ type: "group.take-offline", group: "web.shop" }, { web: [] });
  await cluster.operate({ type: "group.bring-online", group: "web.shop" }, {});
  await cluster.isHealthy();
});

it("a change of corosync.conf is refused with the reason", async () => {
  const read = () => stand.lab.host("alpha").run(["cat", CONF]);
  const before = await read();
  const timing = timingSchema.parse({ tokenMs: 4000 });
  await expect(cluster.edit({ type: "set-detection-timing", timing }, {})).rejects.toThrow(/Pacemaker 2\.0/);
  expect(await read()).toBe(before);
});

it("the console shows the takeover after a crash", async () => {
  if ((await cluster.state()).groups["web.shop"]?.owner !== "bravo")
    await cluster.operate({ type: "group.move", group: "web.shop", node: "bravo" }, { web: ["bravo"] });
  await stand.lab.host("bravo").crash();
  await cluster.agrees({ web: ["alpha"], promoted: ["alpha"] });
});
