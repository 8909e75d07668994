import { expect, it } from "vitest";
import { applyEdit, applyEdits, groupProperties } from "@/compiler/editing/apply-edit";
import { withMember } from "@/compiler/editing/edit-groups";
import { withoutNode } from "@/compiler/editing/edit-nodes";
import { nameValueSets } from "@/compiler/editing/name-values";
import { dangersOfChange } from "@/compiler/safety/check-safety";
import { withForeignClone } from "@/compiler/safety/testing/data-cluster";
import { threeNodeDefinition } from "@/compiler/safety/testing/three-nodes";
import { withSections } from "@/compiler/testing/definitions";
import { withElement } from "@/compiler/testing/edits";
import { type Definition, resourceDefinitionSchema } from "@/protocol/definition";

const cluster = withForeignClone(threeNodeDefinition);
const waiting = (waits: boolean, group = "Web", before = cluster) =>
  applyEdits(before, [{ type: "set-fencing-wait", group, waits }]);
const early = waiting(false);
const caused = (before: Definition, after: Definition) => [
  ...new Set(dangersOfChange(before, after).caused.map(({ phrase }) => phrase.code)),
];
const DATA = ["safety.data-before-fencing"];
const NO_MAJORITY = ["safety.no-majority-before-fencing"];

it("a group without data may start before fencing on three nodes, and waiting again leaves no trace", () => {
  expect(caused(cluster, early)).toEqual([]);
  expect(groupProperties(early, "Web").waitsForFencing).toBe(false);
  expect(waiting(true, "Web", early)).toEqual(cluster);
});

it.each(["Ledger", "ms_pg"])("%s, a part of a database, may not", (group) => {
  expect(caused(cluster, waiting(false, group))).toEqual(DATA);
});

it.each([
  "ocf:heartbeat:Filesystem",
  "ocf:heartbeat:VirtualDomain",
  "systemd:postgresql@15-main",
  "systemd:srv.mount",
])("L1: such a group cannot get a %s later", (type) => {
  const member = resourceDefinitionSchema.parse({ name: "New", type });
  expect(caused(early, withMember(early, "Web", member))).toEqual(DATA);
});

it("two nodes need a witness, also after an eviction", () => {
  const pair = withoutNode(early, "charlie");
  expect(caused(early, pair)).toEqual(NO_MAJORITY);
  expect(caused(early, { ...pair, witness: { serverId: "w", address: "192.0.2.9" } })).toEqual([]);
});

it.each(["ignore", "freeze"])("a minority must not go on by the policy %s", (policy) => {
  const after = applyEdit(early, { type: "set-cluster-options", options: { "no-quorum-policy": policy } });
  expect(caused(early, after)).toEqual(NO_MAJORITY);
});

it("L1: a default for all resources is refused because of the database, and a group can overrule it", () => {
  const resourceDefaults = nameValueSets("all", { requires: "nothing" });
  const after = withSections(cluster, { resourceDefaults });
  expect(caused(cluster, after)).toEqual(DATA);
  expect(groupProperties(waiting(true, "Web", after), "Web").waitsForFencing).toBe(true);
});

it.each([
  '<meta_attributes id="m"><nvpair id="p" name="requires" value="Quorum"/></meta_attributes>',
  '<meta_attributes id-ref="Web.meta"/>',
  '<meta_attributes id="m"><nvpair id-ref="Web.meta.requires"/></meta_attributes>',
  '<meta_attributes id="m"><rule id="r" score="0"><date_expression id="d" operation="gt" start="2030-01-01"/></rule><nvpair id="p" name="requires" value="nothing"/></meta_attributes>',
])("L1: a mount is refused with %s", (meta) => {
  const xml = `<primitive id="Files" class="ocf" provider="heartbeat" type="Filesystem">${meta}</primitive>`;
  expect(caused(early, withElement(early, "resources", xml))).toEqual(DATA);
});

it("L1: it cannot be tied to a group with data", () => {
  const xml = '<rsc_colocation id="tie" rsc="Address" with-rsc="Ledger" score="INFINITY"/>';
  expect(caused(early, withElement(early, "constraints", xml))).toEqual(DATA);
});

it("an adopted address that does not wait is no excuse for the disk in its group", () => {
  const xml = `<group id="Old"><primitive id="Ip" class="ocf" provider="heartbeat" type="IPaddr2">
    <meta_attributes id="m"><nvpair id="p" name="requires" value="quorum"/></meta_attributes></primitive>
    <primitive id="Disk" class="ocf" provider="heartbeat" type="Filesystem"/></group>`;
  const adopted = withElement(cluster, "resources", xml);
  expect(caused(adopted, waiting(false, "Old", adopted))).toEqual(DATA);
  expect(caused(adopted, withoutNode(adopted, "charlie"))).toEqual(NO_MAJORITY);
  const share = resourceDefinitionSchema.parse({ name: "Share", type: "ocf:heartbeat:exportfs" });
  expect(caused(adopted, withMember(adopted, "Old", share))).toEqual([]);
});
