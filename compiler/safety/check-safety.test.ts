import { describe, expect, it } from "vitest";
import { applyEdit, applyEdits } from "@/compiler/editing/apply-edit";
import { withGroup } from "@/compiler/editing/edit-groups";
import { withNode, withoutNode } from "@/compiler/editing/edit-nodes";
import { dangersOf, dangersOfChange, requireSafe } from "@/compiler/safety/check-safety";
import { threeNodeDefinition } from "@/compiler/safety/testing/three-nodes";
import { addedNode } from "@/compiler/testing/definitions";
import { deviceEdit, withClonedPower } from "@/compiler/testing/edits";
import { type Definition, groupDefinitionSchema } from "@/protocol/definition";
import { problemOf } from "@/protocol/testing/problem-of";

const cluster = threeNodeDefinition;
const group = (name: string, type: string, parameters: Record<string, string> = {}) =>
  groupDefinitionSchema.parse({ name, resources: [{ name: `${name}-One`, type, parameters }] });
const caused = (before: Definition | null, after: Definition) =>
  dangersOfChange(before, after).caused.map(({ phrase: { code, params } }) => [code, params]);
const adding = (...groups: ReturnType<typeof group>[]) => groups.reduce(withGroup, cluster);

describe("a change is refused when it would", () => {
  it.each([
    ["nginx with its usual configuration twice", "ocf:heartbeat:nginx", {}, "/etc/nginx/nginx.conf"],
    ["the same unit of systemd twice", "systemd:cups", {}, "cups"],
    ["the same address twice", "ocf:heartbeat:IPaddr2", { ip: "192.0.2.60" }, "192.0.2.60"],
    ["the same disk twice", "ocf:heartbeat:Filesystem", { device: "/dev/vdb", directory: "/a" }, "/dev/vdb"],
    ["the same apache twice", "ocf:heartbeat:apache", { configfile: "/etc/a.conf" }, "/etc/a.conf"],
  ])("start %s", (_what, type, parameters, value) => {
    const first = adding(group("Shop", type, parameters));
    expect(caused(cluster, first)).toEqual([]);
    expect(caused(first, withGroup(first, group("Bar", type, parameters)))).toEqual([
      ["safety.used-twice", { group: "Shop", value, resource: "Bar-One" }],
    ]);
  });

  it("start nginx once by its agent and once by systemd", () => {
    const first = adding(group("Shop", "ocf:heartbeat:nginx"));
    expect(caused(first, withGroup(first, group("Bar", "systemd:nginx")))).toHaveLength(1);
  });

  it("leave a group without any possible owner", () => {
    const only = applyEdits(cluster, [{ type: "set-possible-owners", id: "Web", owners: ["charlie"] }]);
    expect(caused(cluster, only)).toEqual([]);
    expect(caused(only, withoutNode(only, "charlie"))).toEqual([
      ["safety.group-without-owner", { group: "Web" }],
    ]);
  });

  it.each([
    ["a device", (definition: Definition) => definition],
    ["a device that other tools cloned", withClonedPower],
  ])("take a node's fencing away from %s", (_what, shaped) => {
    const after = applyEdit(cluster, deviceEdit({ device: "Power", plugs: { alpha: "1", bravo: "2" } }));
    expect(caused(shaped(cluster), shaped(after))).toEqual([
      ["safety.node-unfenceable", { node: "charlie" }],
    ]);
  });

  it.each(["192.0.2.0", "192.0.2.255", "192.0.2.11"])("give a group the address %s", (ip) => {
    expect(caused(cluster, adding(group("Shop", "ocf:heartbeat:IPaddr2", { ip })))).toHaveLength(1);
  });

  it("give a group a node's IPv6 address, written in another way", () => {
    const [network, ...others] = cluster.networks;
    const interfaces = [{ node: "alpha", adapter: "eth0", address: "2001:DB8::11" }];
    const v6 = { ...cluster, networks: [{ ...network, subnet: "2001:db8::/64", interfaces }, ...others] };
    const after = withGroup(v6 as Definition, group("Shop", "ocf:heartbeat:IPaddr2", { ip: "2001:db8::11" }));
    expect(caused(v6 as Definition, after)).toMatchObject([["safety.address-of-node", { node: "alpha" }]]);
  });

  it("give a group an address of a network that no node has, once all nodes have reported theirs", () => {
    const after = adding(group("Shop", "ocf:heartbeat:IPaddr2", { ip: "203.0.113.9" }));
    const told = (subnets: string[], isComplete: boolean) =>
      dangersOfChange(cluster, after, { subnets, isComplete }).caused.length;
    expect([told([], false), told([], true), told(["203.0.113.0/24"], true)]).toEqual([0, 1, 0]);
  });
});

describe("a change is not refused", () => {
  const twice = adding(group("Shop", "ocf:heartbeat:nginx"), group("Bar", "ocf:heartbeat:nginx"));

  it("for what was so before, under whatever name", () => {
    const renamed = applyEdits(twice, [{ type: "rename", id: "Bar-One", name: "Pub-One" }]);
    const { caused: new_, standing } = dangersOfChange(twice, renamed);
    expect([new_, standing.map(({ phrase }) => phrase.code)]).toEqual([[], ["safety.used-twice"]]);
    expect(caused(twice, withGroup(twice, group("Third", "ocf:heartbeat:nginx")))).toHaveLength(1);
  });

  it("for a node that joins and gets its fence device afterwards", () => {
    const joined = withNode(cluster, addedNode("delta", {}, 4));
    const { caused: refused, standing } = dangersOfChange(cluster, joined);
    expect([refused, standing.map(({ phrase }) => phrase.params)]).toEqual([[], [{ node: "delta" }]]);
  });

  it("for disks that several may have: network file systems, and subvolumes within a group", () => {
    const mount = (name: string, device: string, fstype: string) =>
      group(name, "ocf:heartbeat:Filesystem", { device, directory: `/srv/${name}`, fstype });
    expect(caused(null, adding(mount("A", "nas:/x", "nfs4"), mount("B", "nas:/x", "nfs4")))).toEqual([]);
    const [first, second] = [mount("C", "/dev/vdc", "btrfs"), mount("D", "/dev/vdc", "btrfs")];
    const one = { ...first, resources: [...first.resources, ...second.resources] };
    expect(caused(null, withGroup(cluster, one))).toEqual([]);
  });
});

it("a refusal names the field, and every further danger in its details", () => {
  const after = adding(
    group("Shop", "ocf:heartbeat:IPaddr2", { ip: "192.0.2.0" }),
    group("Bar", "ocf:heartbeat:IPaddr2", { ip: "192.0.2.255" }),
  );
  const problem = problemOf(() =>
    requireSafe(cluster, after, undefined, ({ object, field }) => `${object}.${field}`),
  );
  expect(problem?.code).toBe("safety.address-not-of-network");
  expect(problem?.detail.fields).toEqual({
    "Shop-One.ip": "address.not-in-subnet",
    "Bar-One.ip": "address.not-in-subnet",
  });
  expect(problem?.detail.text).toContain("192.0.2.255");
});

it("nothing is wrong with a sound cluster", () => {
  expect(dangersOf(cluster)).toEqual([]);
});
