import { expect, it } from "vitest";
import { applyEdits } from "@/compiler/editing/apply-edit";
import { withGroup } from "@/compiler/editing/edit-groups";
import { propertyChanges } from "@/compiler/editing/property-changes";
import { threeNodeDefinition } from "@/compiler/safety/testing/three-nodes";
import { groupDefinitionSchema } from "@/protocol/definition";
import type { Edit } from "@/protocol/edit";

const before = threeNodeDefinition;
const lines = (edits: Edit[]) =>
  propertyChanges(before, applyEdits(before, edits)).map(
    ({ object, field, ours, theirs }) => `${object} ${field}: ${ours} → ${theirs}`,
  );

it("changes of properties have the names that the forms use", () => {
  expect(
    lines([
      { type: "set-preferred-owners", group: "Web", owners: ["alpha"] },
      { type: "set-failover-limit", group: "Web", limit: { threshold: 3, periodHours: 1 } },
      { type: "set-parameters", resource: "Address", parameters: { ip: "192.0.2.51" } },
    ]),
  ).toEqual([
    "Web failoverLimit.threshold: 10 → 3",
    "Web failoverLimit.periodHours: 6 → 1",
    "Web preferredOwners: null → alpha",
    "Address parameters.ip: 192.0.2.50 → 192.0.2.51",
  ]);
});

it("a new name is a new name, not a removal", () => {
  expect(lines([{ type: "rename", id: "Web", name: "Site" }])).toEqual(["Web name: Web → Site"]);
});

it("a new group is one line with what it holds, and one for each resource", () => {
  const shop = groupDefinitionSchema.parse({
    name: "Shop",
    resources: [{ name: "Till", type: "systemd:till" }],
  });
  expect(propertyChanges(before, withGroup(before, shop))).toEqual([
    { kind: "group", object: "Shop", field: null, ours: null, theirs: "Till" },
    { kind: "resource", object: "Till", field: null, ours: null, theirs: "systemd:till" },
  ]);
});
