import { afterAll, beforeAll, expect, it } from "vitest";
import { installOffered } from "@/lab/install-offered";
import type { LabHost } from "@/lab/lab";
import { makeCluster, openStand, type Stand } from "@/lab/stand/stand";
import { until } from "@/lab/stand/until";
import { addressResource, groupAddress, webGroup } from "@/lab/stand/web-cluster";
import { fetchPage } from "@/lab/stand/web-page";

const HOOK = "/usr/lib/NetworkManager/dispatcher.d/no-wait.d/50-understudy-addresses";
const RESTORE = "/usr/lib/ocf/lib/understudy/restore-addresses";
const REAPPLY = ["nmcli", "device", "reapply", "eth0"];
const CONNECT = ["nmcli", "connection", "up", "public"];

let stand: Stand;
let alpha: LabHost;
/** Of IPaddr2, and of Understudy's own agent. */
let usual: string;
let own: string;

const addressesOf = (host: LabHost) => host.run(["ip", "-brief", "-4", "address", "show", "eth0"]);
const served = (address: string) =>
  until(`${address} serves`, 30, async () => (await fetchPage(address)) === "served by alpha");
const restored = () =>
  until("the restoring ends", 30, async () => (await alpha.exec(["pgrep", "restore-address"])).code === 1);
const settle = () => alpha.run(["crm_resource", "--wait"], { timeoutMs: 90_000 });
const setMeta = (name: string, value: string) =>
  alpha.run(["crm_resource", "-r", "Web-Address", "--meta", "-p", name, "-v", value]);

async function withoutRestart(work: () => Promise<void>): Promise<void> {
  const before = await alpha.run(["cat", "/run/nginx.pid"]);
  await work();
  await restored();
  await settle();
  expect(await alpha.run(["crm_mon", "--output-as=xml"])).not.toContain("<failure ");
  expect(await alpha.run(["cat", "/run/nginx.pid"])).toBe(before);
}

beforeAll(async () => {
  stand = await openStand({ name: `nm-${process.pid}`, servers: 2 });
  const { lab, client } = stand;
  [alpha, usual, own] = [lab.host("alpha"), groupAddress(lab), groupAddress(lab, 1)];
  await alpha.run(["mkdir", "-p", "/etc/NetworkManager/conf.d"]);
  await alpha.writeFile(
    "/etc/NetworkManager/conf.d/lab.conf",
    "[main]\nno-auto-default=*\n[keyfile]\nunmanaged-devices=*,except:interface-name:eth0\n[device]\nmanaged=1\n",
  );
  await installOffered(alpha, ["network-manager"]);
  await alpha.run(["systemctl", "start", "NetworkManager"]);
  await alpha.run([
    ...["nmcli", "connection", "add", "type", "ethernet", "con-name", "public", "ifname", "eth0"],
    ...["ipv4.method", "manual", "ipv4.addresses", `${alpha.addresses.public}/24`, "ipv6.method", "ignore"],
  ]);
  await alpha.run(CONNECT);
  const { id } = await makeCluster(stand, { name: "pair", hosts: ["alpha", "bravo"] });
  const web = webGroup(usual);
  const resources = web.resources.flatMap((resource) =>
    resource.name === "Web-Address"
      ? [
          // A check of IPaddr2 in the moment without the address would restart the group.
          { ...resource, monitorSeconds: 3600 },
          { ...resource, name: "Web-Own", ...addressResource(own, true), monitorSeconds: 2 },
        ]
      : resource,
  );
  await client.operate({
    type: "group.create",
    clusterId: id,
    group: { ...web, resources, preferredOwners: ["alpha"] },
  });
  await served(usual);
  for (const host of lab.hosts) await host.run(["systemctl", "stop", "understudy-agent"]);
  await stand.console.stop();
}, 600_000);
afterAll(() => stand?.close());

const changes = [
  ["device reapply", REAPPLY],
  ["connection up", CONNECT],
] as const;

it.each(changes)(
  "without the dispatcher, the check of our own agent restores the addresses after %s",
  (_, command) =>
    withoutRestart(async () => {
      await alpha.run(["chmod", "-x", HOOK]);
      await alpha.run(command);
      await served(own);
      await served(usual);
    }),
);

it("a standby adds no address", async () => {
  const bravo = stand.lab.host("bravo");
  expect(await bravo.exec([RESTORE])).toMatchObject({ code: 0, stderr: "" });
  expect(await addressesOf(bravo)).not.toContain(usual);
});

it("without either, NetworkManager leaves the node without the address", async () => {
  await alpha.run(["cibadmin", "--delete", "--xpath", "//primitive[@id='Web-Own']//op[@name='monitor']"]);
  await settle();
  await alpha.run(REAPPLY);
  await until("the address is gone", 10, async () => !(await addressesOf(alpha)).includes(usual));
});

it.each(changes)(
  "the dispatcher restores the addresses after %s, while console and agent are off",
  (_, command) =>
    withoutRestart(async () => {
      await alpha.run(["chmod", "+x", HOOK]);
      await alpha.run(command);
      await served(usual);
      await served(own);
    }),
);

it("an address that Pacemaker does not manage stays away", async () => {
  await setMeta("is-managed", "false");
  await alpha.run(REAPPLY);
  await alpha.run([RESTORE]);
  await restored();
  expect(await addressesOf(alpha)).toContain(own);
  expect(await addressesOf(alpha)).not.toContain(usual);
});

it("an address that is stopped and deleted while it is restored is removed again", async () => {
  await setMeta("is-managed", "true");
  // It comes first in the program's PATH, and lets the stop win the race.
  await alpha.run(["mv", "/usr/sbin/crm_resource", "/usr/bin/crm_resource"]);
  await alpha.writeFile(
    "/usr/sbin/crm_resource",
    `#!/bin/sh
PATH=/usr/bin:/usr/sbin
[ "$1" != --force-start ] || { crm_resource -r Web --meta -p target-role -v Stopped; crm_resource --wait; }
crm_resource "$@"
[ "$1" != --force-start ] || cibadmin --delete --xpath "//primitive[@id='$3']"
`,
    0o755,
  );
  expect((await alpha.exec([RESTORE])).stderr).toContain("Web-Address again: Pacemaker has stopped it");
  expect(await addressesOf(alpha)).not.toContain(usual);
});
