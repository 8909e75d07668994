import { expect, it } from "vitest";
import type { HostInterface, HostReport } from "@/protocol/host-report";
import { sampleHost } from "@/server/clusters/sample-reports";
import { sampleAdapter } from "@/server/clusters/testing/sample-adapter";
import { checkSeparate, leaseChecks } from "@/server/operations/checks/adapter-findings";
import { type Checked, type Server, systemChecks } from "@/server/operations/checks/server-findings";
import { localSubnets, sharedNetworks } from "@/server/operations/steps/shared-networks";

const policies = { selinux: "off", apparmor: true, fips: false, networkManager: false } as const;
const server = (name: string, report: Partial<HostReport> = {}): Server => ({
  name,
  report: { ...sampleHost(1), policies, ...report },
});
const withPacemaker = (name: string, pacemaker: string) =>
  server(name, { packages: { ...sampleHost(1).packages, pacemaker } });
const troubles = (checks: Checked[]) =>
  checks
    .filter(({ state }) => state !== "succeeded")
    .map(({ state, finding }) => `${state}: ${finding?.fallback}`);

it("standard Debian servers, with AppArmor, get no warning", () => {
  expect(troubles(systemChecks([], [server("a"), server("b")]))).toEqual([]);
});

it.each<[string, Partial<HostReport>]>([
  ["not in the support table", { os: { id: "debian", version: "14", name: "Debian" } }],
  ["FIPS mode is on", { policies: { ...policies, fips: true } }],
  ["are unknown", { policies: undefined }],
])("warns: %s", (text, report) => {
  expect(troubles(systemChecks([], [server("a", report)]))).toContainEqual(
    expect.stringMatching(`^warning: .*${text}`),
  );
});

it("an old engine fails a new cluster, and is a warning in one that runs", () => {
  const old = [withPacemaker("a", "2.0.5-2")];
  expect(troubles(systemChecks([], old))).toEqual(["failed: Debian has Pacemaker 2.0.5, which is too old"]);
  expect(troubles(systemChecks(old, []))).toEqual(["warning: Debian has Pacemaker 2.0.5, which is too old"]);
});

it("an older feature set fails only where every node would refuse it", () => {
  const [older, newer] = [withPacemaker("a", "2.1.5-1"), withPacemaker("b", "3.0.0-2")];
  const found = "a has 2.1.5, b has 3.0.0";
  expect(troubles(systemChecks([newer], [older]))).toEqual([`failed: ${found}`]);
  expect(troubles(systemChecks([older], [newer]))).toEqual([`warning: ${found}`]);
  expect(troubles(systemChecks([], [older, newer]))).toEqual([`warning: ${found}`]);
  expect(troubles(systemChecks([newer, withPacemaker("c", "2.1.5-1")], [older]))).toContain(
    `warning: ${found}`,
  );
});

function adapter(name: string, address: string | null, more: Partial<HostInterface> = {}): HostInterface {
  const plain = address ? sampleAdapter(name, address) : sampleAdapter(name);
  return { ...plain, addresses: plain.addresses.map((each) => ({ ...each, dynamic: true })), ...more };
}

const pairWith = (...more: ((n: number) => HostInterface)[]) =>
  [1, 2].map((n) =>
    server(`n${n}`, {
      interfaces: [
        adapter("eth0", null, { memberOf: "bond0" }),
        adapter("eth1", null, { memberOf: "bond0" }),
        adapter("bond0", null),
        adapter("bond0.10", null, { parent: "bond0", memberOf: "br0" }),
        adapter("br0", `10.0.10.${n}`),
        adapter("bond0.20", `10.0.20.${n}`, { parent: "bond0" }),
        adapter("docker0", "172.17.0.1"),
        ...more.map((make) => make(n)),
      ],
    }),
  );

it("VLANs on one bond are no separate networks, until another adapter has one", () => {
  const check = (servers: Server[]) => checkSeparate(servers, sharedNetworks(servers));
  expect(check(pairWith())?.finding?.params).toEqual({ adapters: "n1: bond0; n2: bond0" });
  expect(check(pairWith((n) => adapter("eth2", `10.0.30.${n}`)))).toBeNull();
});

it("a bridge with the same address on each server is no network of the cluster, and its lease does not matter", () => {
  const servers = pairWith();
  expect(localSubnets(servers)).toEqual(["172.17.0.0/24"]);
  expect(troubles(leaseChecks(servers, sharedNetworks(servers)))[0]).toBe(
    "warning: leased by DHCP: 10.0.10.1 (br0), 10.0.20.1 (bond0.20)",
  );
});
