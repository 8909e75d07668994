import { expect, it } from "vitest";
import { withNodesFollowed } from "@/compiler/applications/follow-nodes";
import { withoutResource } from "@/compiler/editing/deletion";
import { withPause } from "@/compiler/editing/edit-nodes";
import { withGroupsBanned } from "@/compiler/editing/follow-pauses";
import { locationsOf } from "@/compiler/editing/locations";
import { shopDefinition } from "@/compiler/editing/testing/shop-definition";
import { withDatabase } from "@/features/database-replication/compiler/with-database";
import type { Definition } from "@/protocol/definition";

const shop = shopDefinition();
const bansOf = (definition: Definition) =>
  JSON.stringify(definition).match(/(?<="id":")paused\.[^"]+/g) ?? [];
const keptOf = ({ nodes }: Definition) => nodes[1]?.paused?.keeps;

it("a group that has left a paused node is banned from it, once", () => {
  const left = withGroupsBanned(withGroupsBanned(shop, "beta", ["Web"]), "beta", ["Web"]);
  expect([keptOf(left), bansOf(left)]).toEqual([[], ["paused.Web.beta"]]);
});

it("a group from an XML edit or an import is banned from a paused node, but a clone is not (L1)", () => {
  const before = ["Base", "Pool"].reduce(withoutResource, shop);
  expect(bansOf(withNodesFollowed(before, shop))).toEqual(["paused.Base.beta"]);
});

it("a replica runs on a paused node but is not promoted there, also if it is added later", () => {
  const wanted = {
    engine: "postgresql",
    mode: "synchronous",
    address: "192.0.2.60",
    readAddress: null,
  } as const;
  const added = withDatabase(shop, { name: "Orders", ...wanted }, "192.0.2.0/24");
  for (const definition of [withPause(added, "beta", []), withNodesFollowed(shop, added)])
    expect(locationsOf(definition, "Orders-Replicas")).toMatchObject([{ node: "beta", role: "Master" }]);
});

it("a new group with the name of a deleted one is not kept by a paused node (L8)", () => {
  const deleted = withNodesFollowed(shop, withoutResource(shop, "Web"));
  expect(bansOf(withNodesFollowed(deleted, { ...shop, nodes: deleted.nodes }))).toEqual(["paused.Web.beta"]);
});

it("another change leaves a paused node's groups where they are", () => {
  expect(withNodesFollowed(shop, shop)).toMatchObject({
    nodes: shop.nodes,
    configuration: shop.configuration,
  });
});
