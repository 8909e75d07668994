import { expect, it } from "vitest";
import { applyEdits, groupProperties } from "@/compiler/editing/apply-edit";
import { shopDefinition } from "@/compiler/editing/testing/shop-definition";
import { combinedEdits } from "@/features/planning/model/pending-change";

it("a group can be edited and renamed again while its rename is pending", () => {
  const edits = combinedEdits([
    { edits: [{ type: "rename", id: "Web", name: "Site" }] },
    {
      edits: [
        { type: "describe", id: "Web", description: "new" },
        { type: "rename", id: "Web", name: "Portal" },
      ],
    },
  ]);
  expect(groupProperties(applyEdits(shopDefinition(), edits), "Portal").description).toBe("new");
});
