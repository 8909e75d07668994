import { expect, it } from "vitest";
import { withNode, withoutNode } from "@/compiler/editing/edit-nodes";
import { withDatabase } from "@/features/database-replication/compiler/with-database";
import { sampleDefinition } from "@/server/clusters/sample-reports";

const replicating = withDatabase(
  sampleDefinition,
  { name: "Shop", engine: "postgresql", mode: "synchronous", address: "192.0.2.90", readAddress: null },
  "192.0.2.0/24",
);

it("a cluster with a replicated database takes no new node", () => {
  const node = { name: "gamma", nodeId: 3, serverId: crypto.randomUUID(), description: "", paused: null };
  expect(() => withNode(replicating, { node, interfaces: {}, plugs: {} })).toThrow("Shop-Database");
});

it("it can evict a node", () => {
  expect(withoutNode(replicating, "beta").nodes.map(({ name }) => name)).toEqual(["alpha"]);
});
