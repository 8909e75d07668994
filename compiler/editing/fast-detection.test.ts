import { expect, it } from "vitest";
import { applyEdits, groupProperties, resourceProperties } from "@/compiler/editing/apply-edit";
import { withGroup, withMember } from "@/compiler/editing/edit-groups";
import { threeNodeDefinition } from "@/compiler/safety/testing/three-nodes";
import { type Definition, groupDefinitionSchema, resourceDefinitionSchema } from "@/protocol/definition";
import type { Edit } from "@/protocol/edit";

const cluster = applyEdits(threeNodeDefinition, [{ type: "set-network-watch", group: "Web", networks: [] }]);
const address = { type: "ocf:heartbeat:IPaddr2", parameters: { ip: "192.0.2.51" } };
const adding = (resource: object, to = cluster) =>
  withMember(to, "Web", resourceDefinitionSchema.parse({ name: "New", ...resource }));
const watched = (definition: Definition) => groupProperties(definition, "Web").watchedNetworks;

it.each([
  ["ocf:understudy:nginx", "fast"],
  ["systemd:understudy", "normal"],
  ["ocf:heartbeat:Filesystem", "normal"],
])("a new %s gets the detection %s", (type, detection) => {
  expect(resourceProperties(adding({ type }), "New").detection).toBe(detection);
});

it("a new address makes its group watch its network, unless the request declines", () => {
  expect(watched(adding(address))).toEqual(["Public"]);
  expect(watched(adding({ ...address, fastDetection: false }))).toEqual([]);
});

it.each<Edit>([
  { type: "set-cluster-options", options: { "symmetric-cluster": "false" } },
  {
    type: "set-element",
    section: "constraints",
    id: null,
    xml: '<rsc_location id="no" rsc="Web" node="bravo" score="-50"/>',
  },
])("no watch is added that would allow the group on more nodes: $type", (edit) => {
  expect(watched(adding(address, applyEdits(cluster, [edit])))).toEqual([]);
});

it("a new group may have the former name of a group with a watch", () => {
  const renamed = applyEdits(adding(address), [{ type: "rename", id: "Web", name: "Old" }]);
  const resources = [{ ...address, name: "Other" }];
  const { constraints = [] } = withGroup(
    renamed,
    groupDefinitionSchema.parse({ name: "Web", resources }),
  ).configuration;
  expect(new Set(constraints.map((each) => "id" in each && each.id)).size).toBe(4);
});
