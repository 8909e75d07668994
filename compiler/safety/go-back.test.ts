import { describe, expect, it } from "vitest";
import { applyEdits } from "@/compiler/editing/apply-edit";
import { fenceDevicesOf, isFencingEnabled } from "@/compiler/editing/cluster-objects";
import { withNode, withoutNode, withPause } from "@/compiler/editing/edit-nodes";
import { dangersOf } from "@/compiler/safety/check-safety";
import { fencingStays, goBack } from "@/compiler/safety/go-back";
import { threeNodeDefinition } from "@/compiler/safety/testing/three-nodes";
import { addedNode } from "@/compiler/testing/definitions";
import { deviceEdit, withClonedPower } from "@/compiler/testing/edits";
import type { Definition } from "@/protocol/definition";

const three = threeNodeDefinition;
const two = withoutNode(three, "charlie");
const interfaces = {
  Public: { adapter: "public", address: "192.0.2.13" },
  Private: { adapter: "private", address: "198.51.100.13" },
};
const rejoined = withNode(two, addedNode("charlie", { interfaces, plugs: { Power: "3" } }));
const plugsOf = (definition: Definition) => fenceDevicesOf(definition).map(({ plugs }) => plugs);
const renamedWeb = (definition: Definition) =>
  applyEdits(definition, [{ type: "rename", id: "Web", name: "Site" }]);

describe("going back to a revision from before a node joined", () => {
  const back = goBack(renamedWeb(rejoined), two);

  it("keeps the node's fencing, and takes back everything else", () => {
    expect(plugsOf(back)).toEqual([{ alpha: "1", bravo: "2", charlie: "3" }]);
    expect(dangersOf(back)).toEqual([]);
    expect(back.configuration.resources?.map((each) => "id" in each && each.id)).toEqual(["Power", "Web"]);
  });

  it("says so", () => {
    expect(fencingStays(rejoined, two)?.code).toBe("safety.fencing-stays-nodes");
    expect(fencingStays(three, renamedWeb(three))).toBeNull();
  });

  it("keeps a device of the node's own, with its password and level", () => {
    const own = applyEdits(rejoined, [
      deviceEdit({ name: "Board", secretParameters: ["password"], plugs: { charlie: "1" } }),
      { type: "set-fencing-levels", node: "charlie", levels: [["Board"], ["Power"]] },
    ]);
    const after = goBack(own, two);
    expect(plugsOf(after)).toEqual(plugsOf(own));
    expect(after.secretParameters).toEqual(own.secretParameters);
    expect(after.configuration.fencingLevels).toEqual(own.configuration.fencingLevels);
  });

  it("keeps a device that other tools put into a clone", () => {
    for (const earlier of [two, withClonedPower(two)]) {
      const after = goBack(withClonedPower(rejoined), earlier);
      expect(plugsOf(after)).toEqual(plugsOf(rejoined));
      const ids = after.configuration.resources?.map((each) => "id" in each && each.id);
      expect(ids?.sort()).toEqual(["Power-clone", "Web"]);
    }
  });

  it("does not switch fencing off", () => {
    const unfenced = applyEdits(two, [{ type: "set-fencing", enabled: false, confirmNoFencing: two.name }]);
    expect(isFencingEnabled(goBack(rejoined, unfenced))).toBe(true);
  });
});

it("going back over an eviction leaves nothing about the evicted node", () => {
  const preferring = applyEdits(three, [
    { type: "set-preferred-owners", group: "Web", owners: ["charlie", "alpha"] },
  ]);
  const back = goBack(two, preferring);
  expect(JSON.stringify(back.configuration)).not.toContain("charlie");
  expect(JSON.stringify(back.configuration)).toContain("prefers.Web.alpha");
});

describe("going back among the same nodes", () => {
  const slower = applyEdits(three, [
    { type: "set-fence-delay", device: "Power", delay: { node: "alpha", seconds: 9 } },
  ]);

  it("takes a change of a fence device back", () => {
    expect(goBack(slower, three).configuration).toEqual(three.configuration);
  });

  it("does not bring back a device whose password was deleted with it", () => {
    const replaced = applyEdits(three, [
      deviceEdit({ name: "New", fenceType: "fence_apc", plugs: { alpha: "1", bravo: "2", charlie: "3" } }),
      { type: "remove-fence-device", device: "Power", confirmNoFencing: null },
    ]);
    expect(fencingStays(replaced, three)?.params).toEqual({ devices: "Power" });
    expect(fenceDevicesOf(goBack(replaced, three)).map(({ name }) => name)).toEqual(["New"]);
  });

  it("leaves the pauses of today", () => {
    const paused = withPause(three, "bravo", []);
    const bans = (definition: Definition) =>
      (definition.configuration.constraints ?? []).flatMap((each) =>
        "id" in each && each.id?.startsWith("paused.") ? each.id : [],
      );
    expect(bans(goBack(paused, three))).toEqual(["paused.Web.bravo"]);
    expect(bans(goBack(three, paused))).toEqual([]);
  });
});
