import { expect, it } from "vitest";
import { type DiskScene, setDiskScene } from "@/e2e/disk-scene";
import {
  install,
  onNodes,
  ownerOf,
  sceneOptions,
} from "@/features/application-templates/testing/application-scene";
import { createApplication, labFor } from "@/features/application-templates/testing/create-application";
import { fillWizard, finishWizard } from "@/features/application-templates/testing/fill-wizard";
import { triedApplication } from "@/features/application-templates/testing/tried-applications";
import {
  answeredBy,
  datagramAnswers,
  request,
  sample,
  serversOf,
} from "@/features/load-balancing/testing/clients";
import { ECHO_PORT, farmIs, slow, startEcho } from "@/features/load-balancing/testing/farm-lab";
import { diskNodes } from "@/lab/stand/disk-cluster";
import { until } from "@/lab/stand/until";
import { groupAddress } from "@/lab/stand/web-cluster";
import { SwitchControl } from "@/lab/switch-control";

const database = triedApplication("postgresql");

let scene: DiskScene;
setDiskScene("farm-drill", { ...sceneOptions, ...labFor(database) }, (ready) => {
  scene = ready;
});

const long = { timeout: 900_000 };
const address = (of: "orders" | "site" | "shop") =>
  groupAddress(scene.stand.lab, { orders: 21, site: 22, shop: 23 }[of]);

/** The page names its server only if it could read the database's row. */
const orderPage = () => `<?php
$row = pg_fetch_result(pg_query(pg_connect("host=${address("orders")} user=postgres"), "select item from orders"), 0, 0);
if ($row === "teapot") echo "served by ", gethostname();`;

async function bothShowTheOrder(): Promise<void> {
  const servers = new Set<string | null>();
  await until("both servers show the order", 180, async () => {
    servers.add((await request({ host: address("shop"), port: 80, path: "/order.php" })).server);
    return diskNodes.every((node) => servers.has(node));
  });
}

it("a farm balances the template's web servers over a database group", long, async () => {
  const { stand, clusterId } = scene;
  await createApplication(scene, database, "Orders", address("orders"));
  await stand.lab.host("charlie").run(database.writes?.(address("orders")) ?? [], slow);
  await install(scene, ["apache2", "wget", "libapache2-mod-php", "php-pgsql"]);
  await onNodes(scene, (host) => host.writeFile("/var/www/html/order.php", orderPage()));
  await fillWizard(scene, {
    template: "webFarm",
    name: "Site",
    address: address("site"),
    settings: { Database: "Orders" },
  });
  await finishWizard(scene);
  await stand.lab.host("alpha").run(["crm_resource", "--wait"], slow);
  await stand.client.operate(
    {
      type: "farm.create",
      clusterId,
      name: "Shop",
      address: address("shop"),
      mechanism: "shares",
      settings: {
        servers: diskNodes,
        rules: [
          { protocol: "tcp", from: 80, to: 80 },
          { protocol: "udp", from: ECHO_PORT, to: ECHO_PORT },
        ],
        check: { kind: "http", port: 80 },
        serviceGroup: "Site-Servers",
      },
    },
    { seconds: 240 },
  );
  await bothShowTheOrder();
});

it("it passes a drill in which the node with the database crashes", long, async () => {
  const { stand, clusterId } = scene;
  const { client } = stand;
  const params = { id: clusterId };
  const node = await ownerOf(scene, "Orders");
  await client.operate({ type: "fencing.test", clusterId, device: "power-switch" });
  const probes = [
    { group: "Shop", address: address("shop"), port: 80 },
    { group: "Orders", address: address("orders"), port: 5432 },
  ];
  const plan = { failure: { kind: "node-crash", node } as const, probes, promisedMs: 180_000 };
  await until("the cluster is ready for the drill", 120, async () => {
    expect((await client.call("checkDrill", { params, body: { plan } })).obstacles).toEqual([]);
    return true;
  });
  await client.operate({ type: "drill.run", clusterId, plan, confirmName: node }, { seconds: 600 });
  const [drill] = await client.call("listDrills", { params });
  console.log(
    drill?.measure?.probes.map(({ group, outageMs }) => `${group}: ${outageMs} ms`),
    drill?.measure?.ledgers,
  );
  expect(drill?.measure?.probes.map(({ back, outageMs }) => back && outageMs < plan.promisedMs)).toEqual([
    true,
    true,
  ]);
  expect(drill?.measure?.ledgers?.map(({ acknowledged, present }) => present === acknowledged)).toEqual([
    true,
  ]);
  await bothShowTheOrder();
});

it("two nodes that both have quorum take over no share until one is fenced", long, async () => {
  const { lab } = scene.stand;
  const host = address("shop");
  await farmIs(scene, "Shop", "serving");
  await onNodes(scene, (node) => startEcho(node, host));
  await new SwitchControl(lab).behave({ refuses: true });
  const answers = await datagramAnswers({ host, port: ECHO_PORT }, async () => {
    const began = performance.now();
    await lab.partition(["alpha"]);
    // Twice the lease of this cluster's timing, after which a node with a majority would have taken over.
    await until("the leases have ended", 60, async () => performance.now() - began > 30_000);
    for (const votes of await onNodes(scene, (node) => node.run(["corosync-quorumtool", "-s"])))
      expect(votes).toMatch(/Nodes: +1\b[\s\S]*Quorate: +Yes/);
    expect(serversOf(await sample({ host, port: 80 }))).toEqual(diskNodes);
    await lab.host("bravo").crash();
    await lab.host("alpha").run(["stonith_admin", "--confirm", "bravo"]);
    await answeredBy({ host, port: 80 }, ["alpha"]);
  });
  expect(new Set(answers.flat())).toEqual(new Set(diskNodes));
  expect(answers.filter((servers) => servers.length > 1)).toEqual([]);
});
