import { expect, it } from "vitest";
import { applyEdits } from "@/compiler/editing/apply-edit";
import { shopDefinition } from "@/compiler/editing/testing/shop-definition";
import { pairConflicts, pairsOf } from "@/features/planning/compiler/pairs";
import type { Edit } from "@/protocol/edit";

const paired = applyEdits(shopDefinition(), [{ type: "set-standby-partner", group: "Web", partner: "Base" }]);
const pairsAfter = (edit: Edit) =>
  pairsOf(applyEdits(paired, [edit])).map((pair) => pair.map(({ name }) => name));

it("a pair follows a rename, and ends with a new partner or an emptied group", () => {
  expect(pairsAfter({ type: "rename", id: "Web", name: "Site" })).toEqual([["Site", "Base"]]);
  expect(pairsAfter({ type: "set-standby-partner", group: "Alone", partner: "Web" })).toEqual([
    ["Alone", "Web"],
  ]);
  expect(pairsAfter({ type: "change-group", resource: "Database", group: null, before: null })).toEqual([]);
});

it("rules that defeat a pair are named", () => {
  const banned = applyEdits(paired, [{ type: "set-possible-owners", id: "Database", owners: ["beta"] }]);
  expect(pairConflicts(banned).map(({ code }) => code)).toEqual([
    "conflict.pair-homes",
    "conflict.pair-together",
    "conflict.pair-banned",
  ]);
});
