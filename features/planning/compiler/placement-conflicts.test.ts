import { expect, it } from "vitest";
import { shopDefinition } from "@/compiler/editing/testing/shop-definition";
import { conflictsOf, conflictsOfChange } from "@/compiler/safety/conflicts";

const colocation = (one: string, other: string, score: string) =>
  `<rsc_colocation id="new-${one}" rsc="${one}" with-rsc="${other}" score="${score}"/>`;
const location = (id: string, node: string, score: string) =>
  `<rsc_location id="${id}-${node}" rsc="${id}" node="${node}" score="${score}"/>`;
const NEVER = "-INFINITY";

// In the shop, Web prefers alpha and runs with Base; Alone starts after Base.
it.each([
  ["preferred-banned", location("Log", "alpha", NEVER)],
  ["no-common-owner", location("Web", "beta", NEVER) + location("Database", "alpha", NEVER)],
  ["different-homes", location("Base", "beta", "50")],
  ["home-not-common", location("Base", "alpha", NEVER)],
  ["apart-in-group", colocation("Log", "Server", NEVER)],
  ["together-and-apart", colocation("Alone", "Base", "INFINITY") + colocation("Web", "Alone", NEVER)],
  [
    "apart-on-one-node",
    colocation("Alone", "Web", NEVER) + location("Web", "beta", NEVER) + location("Alone", "beta", NEVER),
  ],
  ["circle", '<rsc_order id="back" first="Alone" then="Base"/>'],
])("a change names the contradiction %s, and later changes do not repeat it", (code, rules) => {
  const after = shopDefinition(rules);
  expect(conflictsOfChange(shopDefinition(), after).map((each) => each.code)).toContain(`conflict.${code}`);
  expect(conflictsOfChange(after, after)).toEqual([]);
});

it.each([
  ["an optional rule", colocation("Web", "Base", "-50")],
  [
    "groups with different instances of a clone",
    colocation("Web", "Pool", "INFINITY") +
      colocation("Alone", "Pool", "INFINITY") +
      location("Alone", "beta", "5"),
  ],
])("there is no contradiction in %s", (_, rules) => {
  expect(conflictsOf(shopDefinition(rules))).toEqual([]);
});
