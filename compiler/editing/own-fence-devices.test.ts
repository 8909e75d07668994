import { expect, test } from "vitest";
import { fenceDevicesOf } from "@/compiler/editing/cluster-objects";
import { withNode, withoutNode } from "@/compiler/editing/edit-nodes";
import { triedDefinition } from "@/compiler/editing/testing/bad-edits";
import { addedNode } from "@/compiler/testing/definitions";

const two = triedDefinition();
const plugsOf = (definition: ReturnType<typeof triedDefinition>) =>
  Object.fromEntries(fenceDevicesOf(definition).map(({ name, plugs }) => [name, Object.keys(plugs)]));

const board = {
  name: "fence-gamma",
  type: "fence_idrac",
  parameters: { ip: "192.0.2.23", lanplus: "1" },
  secretParameters: ["password"],
  plugs: { gamma: "gamma" },
};

test("a node that joins brings its own management board, which goes with it", () => {
  const before = plugsOf(two);
  const joined = withNode(two, addedNode("gamma", { fenceDevices: [board] }));
  expect(plugsOf(joined)).toEqual({ ...before, "fence-gamma": ["gamma"] });
  expect(joined.secretParameters["fence-gamma"]).toEqual(["password"]);
  const left = withoutNode(joined, "gamma");
  expect(plugsOf(left)).toEqual(before);
  expect(left.secretParameters["fence-gamma"]).toBeUndefined();
});
