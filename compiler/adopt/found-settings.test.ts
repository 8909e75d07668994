import { expect, it } from "vitest";
import { adoptFiles } from "@/compiler/adopt/preview";
import { adoptedPair } from "@/compiler/adopt/testing/found-pair";
import { compile } from "@/compiler/compile";
import { keepForeign } from "@/compiler/corosync-conf/keep-foreign";
import { requireAsDecided } from "@/compiler/corosync-conf/require-as-decided";
import { fenceDevicesOf, groupsOf } from "@/compiler/editing/cluster-objects";
import { withNode, withoutNode } from "@/compiler/editing/edit-nodes";
import { withWitness } from "@/compiler/editing/edit-witness";
import { failbackOf, withFailback } from "@/compiler/editing/failback";
import { applyFencingEdit } from "@/compiler/editing/fence-devices";
import { addedNodeId } from "@/compiler/editing/next-node-id";
import { groupsWithoutOwner } from "@/compiler/safety/groups-without-owner";
import { addedNode, confOf, exampleWitness } from "@/compiler/testing/definitions";
import { deviceEdit } from "@/compiler/testing/edits";
import { foundFile } from "@/lab/found/found-file";
import { resourceDefinitionSchema } from "@/protocol/definition";
import { fencingEdits } from "@/protocol/fencing";

const pair = foundFile("transport-udpu.conf");
const set = (id: string, name: string, value: string, element = "instance_attributes") =>
  `<${element} id="${id}"><nvpair id="${id}-1" name="${name}" value="${value}"/></${element}>`;
const web = '<group id="web"><primitive id="app" class="systemd" type="nginx"/></group>';
const found = (resources: string, constraints = "", conf = pair) =>
  adoptFiles(
    conf,
    `<cib><configuration><resources>${resources}</resources><constraints>${constraints}</constraints>
    <rsc_defaults>${set("defaults", "resource-stickiness", "100", "meta_attributes")}</rsc_defaults></configuration></cib>`,
  );

it("a node's name may contain an underscore", () => {
  expect(found(web, "", pair.replace("alpha", "db_01")).nodes[0]?.name).toBe("db_01");
});

it("a new resource may depend on one with a dot in its id", () => {
  const resource = { name: "cache", type: "systemd:redis", parameters: {}, dependsOn: ["web.app"] };
  expect(resourceDefinitionSchema.parse(resource).dependsOn).toEqual(["web.app"]);
});

it.each(["shop.example.com", "2node"])("a cluster named %s can get a witness", (name) => {
  expect(withWitness(adoptedPair(name, "shop"), exampleWitness).witness).toEqual(exampleWitness);
});

it("a file without node ids stays without when a node is added", () => {
  const before = found(web, "", foundFile("no-nodeid.conf"));
  const interfaces = { link0: { adapter: "eth0", address: "192.0.2.13" } };
  const nodeId = addedNodeId(before, interfaces);
  const after = withNode(before, addedNode("charlie", { interfaces }, nodeId));
  requireAsDecided(after, before);
  expect(nodeId).toBe(3_221_225_997);
  expect(confOf(after)).not.toContain("nodeid");
});

it("a node without a name gets one with its second link, as Corosync demands", () => {
  const conf = (more: string) => `nodelist {\nnode {\nnodeid: 1\nring0_addr: 192.0.2.11\n${more}}\n}\n`;
  expect(keepForeign(conf(""), conf("name: alpha\n"))).toBe(conf(""));
  expect(keepForeign(conf(""), conf("name: alpha\nring1_addr: 10.0.0.1\n"))).toContain("name: alpha");
});

it.each([
  [
    "a manual move",
    '<rsc_location id="cli-prefer-web" rsc="web" role="Started" node="alpha" score="INFINITY"/>',
  ],
  ["a member's preference", '<rsc_location id="l" rsc="app" node="alpha" score="200"/>'],
  [
    "two preferences together",
    '<rsc_location id="l" rsc="web" node="alpha" score="60"/><rsc_location id="m" rsc="web" node="ALPHA" score="60"/>',
  ],
  [
    "a rule",
    '<rsc_location id="l" rsc="web"><rule id="r" score="200"><expression id="e" attribute="#uname" operation="eq" value="alpha"/></rule></rsc_location>',
  ],
])("a group fails back if its stickiness is weaker than %s", (_, constraints) => {
  const drawn = found(web, constraints);
  const held = withFailback(drawn, "web", { when: "never" });
  expect([found(web), drawn, held].map((each) => failbackOf(each, "web").when)).toEqual([
    "never",
    "at-once",
    "never",
  ]);
});

it("of two sets with equal score the last counts, so a resource overrides its template", () => {
  const template = `<template id="t" class="ocf" provider="heartbeat" type="IPaddr2">${set("a", "nic", "eth0")}</template>`;
  const own = `<primitive id="ip" template="t">${set("b", "nic", "eth1")}${set("c", "nic", "eth2")}</primitive>`;
  expect(groupsOf(found(template + own))[0]?.resources[0]?.parameters).toEqual({ nic: "eth2" });
});

it("a fence device made from a template is one, follows the nodes and keeps its template when edited", () => {
  const template = `<template id="t" class="stonith" type="apcmastersnmp">${set("a", "pcmk_host_map", "alpha:1;bravo:2")}</template>`;
  const before = found(`${template}<primitive id="pdu" template="t"/>`);
  expect(groupsOf(before)).toEqual([]);
  expect(fenceDevicesOf(withoutNode(before, "bravo"))[0]?.plugs).toEqual({ alpha: "1" });
  const edit = deviceEdit({ device: "pdu", fenceType: "apcmastersnmp", plugs: { alpha: "3" } });
  const after = applyFencingEdit(before, fencingEdits[0].parse(edit));
  expect(fenceDevicesOf(after)[0]?.plugs).toEqual({ alpha: "3" });
  expect(compile(after, "masked").configuration).toContain('<primitive id="pdu" template="t">');
});

it("a group that is banned from all nodes may still run on a remote node", () => {
  const bans = ["alpha", "bravo"]
    .map((node) => `<rsc_location id="${node}" rsc="web" node="${node}" score="-INFINITY"/>`)
    .join("");
  const remote = '<primitive id="far" class="ocf" provider="pacemaker" type="remote"/>';
  expect([web, web + remote].map((resources) => groupsWithoutOwner(found(resources, bans)).length)).toEqual([
    1, 0,
  ]);
});
