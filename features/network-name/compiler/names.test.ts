import { expect, it } from "vitest";
import { groupsOf } from "@/compiler/editing/cluster-objects";
import { withoutResource } from "@/compiler/editing/deletion";
import { withGroup, withMember } from "@/compiler/editing/edit-groups";
import { withoutNode } from "@/compiler/editing/edit-nodes";
import { requireSafe } from "@/compiler/safety/check-safety";
import { followAddresses } from "@/features/network-name/compiler/follow-addresses";
import { lostNames } from "@/features/network-name/compiler/lost-names";
import { namedDefinition } from "@/features/network-name/testing/named-definition";
import { type Definition, groupDefinitionSchema, resourceDefinitionSchema } from "@/protocol/definition";

const named = namedDefinition();
const floating = namedDefinition({ nodeAddresses: null });
const followed = (before: Definition, after: Definition) =>
  groupsOf(followAddresses(before, after))[0]?.resources.at(-1)?.parameters;

it("a name stays last in its group, and takes up a new IPv6 address", () => {
  const address = resourceDefinitionSchema.parse({
    name: "Six",
    type: "ocf:heartbeat:IPaddr2",
    parameters: { ip: "2001:db8::30" },
  });
  expect(followed(floating, withMember(floating, "Web", address))?.addresses).toBe("192.0.2.30 2001:db8::30");
});

it("a change of something else leaves a name as it is", () => {
  for (const definition of [named, floating])
    expect(followAddresses(definition, definition)).toEqual(definition);
});

it("a name follows nodes that are renumbered, evicted or added", () => {
  const networks = JSON.parse(JSON.stringify(named.networks).replace("192.0.2.12", "192.0.2.99"));
  expect(followed(named, { ...named, networks })?.node_addresses).toBe("alpha=192.0.2.11 beta=192.0.2.99");
  const alone = followAddresses(named, withoutNode(named, "beta"));
  expect(followed(alone, alone)?.node_addresses).toBe("alpha=192.0.2.11");
  expect(followed(alone, { ...alone, nodes: named.nodes, networks })?.node_addresses).toBe(
    "alpha=192.0.2.11 beta=192.0.2.99",
  );
});

it.each(
  Object.entries({
    "no floating address": withoutResource(floating, "Address"),
    "Nothing may depend": { ...named, notes: { ...named.notes, dependencies: { Address: ["Web-Name"] } } },
    "lacks a valid": namedDefinition({ hostname: "a b" }),
    "conflicts with another": namedDefinition(
      {},
      withGroup(named, groupDefinitionSchema.parse({ name: "Mail" })),
      "Mail",
    ),
  }),
)("L1: a change is refused with “%s”", (sentence, after) => {
  expect(() => requireSafe(floating, after)).toThrow(sentence);
});

it("L4: a change names the record that it deletes", () => {
  const codes = (after: Definition) => lostNames(named, after).map(({ code }) => code);
  expect(codes(floating)).toEqual([]);
  expect(codes(withoutResource(named, "Web-Name"))).toEqual(["network-name.removed"]);
  expect(codes(namedDefinition({ hostname: "other.example.com" }))).toEqual(["network-name.replaced"]);
});

it("a new floating address is refused if a possible owner is behind a router", () => {
  const change = (before: Definition, ofAlpha: string[]) => () =>
    requireSafe(before, named, {
      subnets: [],
      isComplete: false,
      ofNodes: [ofAlpha, ["192.0.2.0/24"]],
    });
  const without = withoutResource(named, "Address");
  expect(change(without, ["192.0.2.8/30"])).toThrow("cannot fail over to alpha");
  expect(change(without, ["192.0.2.8/30", "192.0.2.16/28"])).not.toThrow();
  expect(change(named, ["192.0.2.8/30"])).not.toThrow();
});
