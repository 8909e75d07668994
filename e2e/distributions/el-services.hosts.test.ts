import { afterAll, beforeAll, expect, it } from "vitest";
import { operateWithPorts } from "@/features/firewalls/testing/open-ports";
import { farmIs, tcpFarm } from "@/features/load-balancing/testing/farm-lab";
import { makeCluster, openStand, type Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";
import { groupAddress } from "@/lab/stand/web-cluster";
import { servedBy } from "@/lab/stand/web-page";
import type { Edit } from "@/protocol/edit";

const hosts = ["alpha", "bravo"];
let stand: Stand;
let clusterId: string;
beforeAll(async () => {
  stand = await openStand({ name: `el-services-${process.pid}`, suite: "el", servers: 2 });
  clusterId = (await makeCluster(stand, { name: "services", hosts })).id;
  await stand.client.operate({ type: "firewall.open", clusterId });
});
afterAll(() => stand?.close());

const cluster = async () => (await stand.client.state()).clusters[clusterId];
const change = async (edit: Edit) =>
  operateWithPorts(stand.client, {
    type: "configuration.change",
    clusterId,
    expectedRevision: (await cluster())?.revision ?? 0,
    edits: [edit],
  });

it("the nodes ask each other for the time, and return to their own settings", async () => {
  const command = () => stand.lab.host("alpha").run(["ps", "-C", "chronyd", "-o", "args="]);
  await change({ type: "set-time", time: { sources: [] } });
  expect(await command()).toContain("-f /etc/chrony-understudy.conf -x");
  await until("bravo answers", 60, async () =>
    /Total RX +: [1-9]/.test(await stand.lab.host("alpha").run(["chronyc", "ntpdata"])),
  );
  await change({ type: "set-time", time: null });
  expect(await command()).toContain("-f /etc/chrony.conf");
});

it("a farm with HAProxy serves from both nodes", async () => {
  const address = groupAddress(stand.lab, 5);
  for (const host of stand.lab.hosts) {
    await host.writeFile("/var/www/html/health", "正常");
    await host.run(["systemctl", "start", "nginx"]);
  }
  const farm = { name: "Shop", address, mechanism: "haproxy", settings: tcpFarm(hosts, 8080) } as const;
  await operateWithPorts(stand.client, { type: "farm.create", clusterId, ...farm });
  await farmIs({ stand, clusterId }, "Shop", "serving");
  for (const host of hosts) await servedBy(`${address}:8080`, host);
}, 600_000);
