import { readFile } from "node:fs/promises";
import { afterAll, afterEach, beforeAll, expect, it } from "vitest";
import type { Lab, LabHost } from "@/lab/lab";
import { openLab } from "@/lab/open-lab";
import { until } from "@/lab/stand/until";
import { groupAddress, writeStartPages } from "@/lab/stand/web-cluster";
import { fetchPage } from "@/lab/stand/web-page";

const AGENT = "/usr/local/sbin/address";
const [SUCCESS, FAILED, NOT_RUNNING] = [0, 1, 7];

let lab: Lab;
let alpha: LabHost;
let bravo: LabHost;
let address: string;
beforeAll(async () => {
  lab = await openLab({ name: `address-${process.pid}`, servers: 2 });
  [alpha, bravo, address] = [lab.host("alpha"), lab.host("bravo"), groupAddress(lab)];
  const source = await readFile(new URL("agent/ocf/address", import.meta.url), "utf8");
  await writeStartPages(lab.hosts);
  for (const host of lab.hosts) {
    await host.writeFile(AGENT, source, 0o755);
    await host.run(["nginx"]);
  }
});
afterEach(() => Promise.all(lab.hosts.map((host) => act(host, "stop"))));
afterAll(() => lab?.down());

const act = (host: LabHost, action: string, ip = address) =>
  host.exec(["env", `OCF_RESKEY_ip=${ip}`, AGENT, action]);
const addressesOf = (host: LabHost) => host.run(["ip", "-brief", "-4", "address", "show", "eth0"]);

it("the address is added to the adapter of its subnet, and start and stop may be repeated", async () => {
  const before = await addressesOf(alpha);
  const codes = [];
  for (const action of ["monitor", "start", "start", "monitor"]) codes.push((await act(alpha, action)).code);
  expect(await addressesOf(alpha)).toContain(`${address}/24`);
  for (const action of ["stop", "stop", "monitor"]) codes.push((await act(alpha, action)).code);
  expect(codes).toEqual([NOT_RUNNING, SUCCESS, SUCCESS, SUCCESS, SUCCESS, SUCCESS, NOT_RUNNING]);
  expect(await addressesOf(alpha)).toBe(before);
});

it("a client that knew the old owner reaches the new one at once", async () => {
  await act(alpha, "start");
  await until("alpha serves", 5, async () => (await fetchPage(address)) === "served by alpha");
  await act(alpha, "stop");
  await act(bravo, "start");
  // Without an announcement the client would ask again only after 15 s or more.
  await until("bravo serves", 4, async () => (await fetchPage(address)) === "served by bravo");
});

it("an address outside the node's subnets does not start, and the reason says so", async () => {
  expect(await act(alpha, "start", "192.0.2.50")).toMatchObject({
    code: FAILED,
    stderr: "ocf-exit-reason:no adapter that is up is in the subnet of 192.0.2.50\n",
  });
});

it("IPaddr2 starts the address if the adapter's hardware address is as long as InfiniBand's", async () => {
  await alpha.writeFile("/root/hardware", `${Array(20).fill("ab").join(":")}\n`);
  const script = `mount --bind /root/hardware /sys/class/net/eth0/address &&
    OCF_ROOT=/usr/lib/ocf OCF_RESOURCE_INSTANCE=Address OCF_RESKEY_ip=${address} ${AGENT} start 2>&1`;
  expect(await alpha.run(["unshare", "--mount", "sh", "-c", script])).toContain("Adding inet address");
  expect((await act(alpha, "monitor")).code).toBe(SUCCESS);
});

it("an adapter that is down fails the check, and the stop removes the address from it", async () => {
  await act(bravo, "start");
  await bravo.run(["ip", "link", "set", "eth0", "down"]);
  expect((await act(bravo, "monitor")).code).toBe(FAILED);
  expect((await act(bravo, "stop")).code).toBe(SUCCESS);
  expect(await addressesOf(bravo)).not.toContain(address);
});
