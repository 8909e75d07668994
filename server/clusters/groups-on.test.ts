import { expect, it } from "vitest";
import { groupsOn } from "@/server/clusters/groups-on";

it("a clone is on each node that runs it, and a database only on its primary", () => {
  const groups = {
    web: { name: "web", nodes: ["alpha"], owner: "alpha" },
    cache: { name: "cache", nodes: ["alpha", "bravo"], owner: null },
    orders: { name: "orders", nodes: ["alpha", "bravo"], owner: "alpha" },
  };
  expect(groupsOn(groups, "bravo")).toEqual(["cache"]);
  expect(groupsOn(groups, "alpha")).toEqual(["web", "cache", "orders"]);
});
