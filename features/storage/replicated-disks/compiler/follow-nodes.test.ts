import { expect, it } from "vitest";
import { withNode, withoutNode } from "@/compiler/editing/edit-nodes";
import { possibleOwnersOf } from "@/compiler/editing/possible-owners";
import { disksOnNodes, withoutCopyOn } from "@/features/storage/replicated-disks/compiler/follow-nodes";
import { withDisk } from "@/features/storage/replicated-disks/testing/example-disk";
import type { Definition } from "@/protocol/definition";

const clone = "Data-Copies";
const pair = withDisk();
const node = { name: "gamma", nodeId: 3, serverId: crypto.randomUUID(), description: "", paused: null };
const three = disksOnNodes(pair, withNode(pair, { node, interfaces: {}, plugs: {} }));
const owners = (before: Definition, after: Definition) =>
  possibleOwnersOf(disksOnNodes(before, after), clone);

it("a new node is banned from the disk, and other changes leave the definition as it is", () => {
  expect(possibleOwnersOf(three, clone)).toEqual(["alpha", "beta"]);
  expect(disksOnNodes(pair, pair)).toBe(pair);
  expect(disksOnNodes(three, three)).toBe(three);
});

it("going back neither gives a third node the disk nor takes it from a node that has a copy by now (L7)", () => {
  expect(owners(three, { ...three, configuration: pair.configuration })).toEqual(["alpha", "beta"]);
  const evicted = withoutNode(three, "beta");
  const copied = withoutCopyOn(evicted, clone, []);
  expect(owners(evicted, copied)).toEqual(["alpha", "gamma"]);
  expect(owners(copied, evicted)).toEqual(["alpha", "gamma"]);
});
