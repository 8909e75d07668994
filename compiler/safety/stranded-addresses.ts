import { groupsOf } from "@/compiler/editing/cluster-objects";
import { allowedNodesOf } from "@/compiler/editing/group-rules";
import type { Danger } from "@/compiler/safety/danger";
import type { Definition } from "@/protocol/definition";
import { phrase } from "@/protocol/phrase";
import { addressKindOf } from "@/protocol/resource-claims";
import { isInSubnet } from "@/protocol/subnet";
import type { Surroundings } from "@/protocol/surroundings";

/** An address with a subnet of its own is moved by routing, not by ARP. */
const SINGLE_ADDRESS = /\.\d+\/32$|\/128$/;

/** Floating addresses with a possible owner that is behind a router, where clients would not reach them. */
export function strandedAddresses(definition: Definition, { ofNodes = [] }: Surroundings): Danger[] {
  const interfaces = definition.networks.flatMap((network) => network.interfaces);
  const nodes = definition.nodes
    .map(({ name }, index) => ({
      name,
      subnets: ofNodes[index]?.filter((each) => !SINGLE_ADDRESS.test(each)) ?? [],
    }))
    .filter(({ subnets }) => subnets.length > 0);
  const isNear = ({ subnets }: (typeof nodes)[number], address: string) =>
    subnets.some((subnet) => isInSubnet(address, subnet));

  function nodesFarFrom(address: string): string[] {
    const near = nodes.find((node) => isNear(node, address));
    if (!near) return [];
    const addresses = [
      address,
      ...interfaces.filter(({ node }) => node === near.name).map((each) => each.address),
    ];
    return nodes.filter((node) => !addresses.some((each) => isNear(node, each))).map(({ name }) => name);
  }

  return groupsOf(definition).flatMap((group) =>
    group.resources.flatMap((resource) => {
      const { ip: address } = resource.parameters;
      if (!address || addressKindOf(resource) !== "lan") return [];
      return nodesFarFrom(address)
        .filter((node) => allowedNodesOf(definition, group).includes(node))
        .map(
          (node): Danger => ({
            phrase: phrase("safety.address-behind-router", { address, node, group: group.name }),
            key: `address-behind-router ${address} ${node}`,
          }),
        );
    }),
  );
}
