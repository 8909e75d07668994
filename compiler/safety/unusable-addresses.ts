import { fenceDevicesOf, groupsOf } from "@/compiler/editing/cluster-objects";
import type { Danger } from "@/compiler/safety/danger";
import type { Definition } from "@/protocol/definition";
import { hostingOf } from "@/protocol/hosting-of";
import { phrase } from "@/protocol/phrase";
import { claimsOf } from "@/protocol/resource-claims";
import { addressForm, isHostAddress } from "@/protocol/subnet";
import { canHaveAddress, type Surroundings } from "@/protocol/surroundings";

/** Addresses of groups that belong to a node, to none of the nodes' networks, or to no host (network, broadcast). */
export function unusableAddresses(definition: Definition, around: Surroundings): Danger[] {
  const subnets = [...definition.networks.map(({ subnet }) => subnet), ...around.subnets];
  const { range } = hostingOf(fenceDevicesOf(definition));
  const owners = new Map(
    definition.networks.flatMap(({ interfaces }) =>
      interfaces.map(({ address, node }) => [addressForm(address), node]),
    ),
  );
  return groupsOf(definition).flatMap(({ resources }) =>
    resources.flatMap(({ name, type, parameters }) =>
      claimsOf(type, parameters).flatMap(({ what, value, parameter }): Danger[] => {
        if (what !== "address") return [];
        const field = parameter ?? "ip";
        const node = owners.get(value);
        if (node !== undefined) return [ofNode(value, node, name, field)];
        if (range !== null) return isHostAddress(value, range) ? [] : [notInRange(value, name, field, range)];
        // If the resource names an adapter, the agent adds any address to it.
        const isComplete = around.isComplete && !parameters.nic;
        if (canHaveAddress(value, { subnets, isComplete })) return [];
        return [notOfNetwork(value, name, field)];
      }),
    ),
  );
}

const ofNode = (address: string, node: string, resource: string, field: string): Danger => ({
  phrase: phrase("safety.address-of-node", { address, node, resource }),
  key: `address-of-node ${address}`,
  at: { object: resource, fields: { [field]: "address.taken" } },
});

const notOfNetwork = (address: string, resource: string, field: string): Danger => ({
  phrase: phrase("safety.address-not-of-network", { address, resource }),
  key: `address-not-of-network ${address}`,
  at: { object: resource, fields: { [field]: "address.not-in-subnet" } },
});

const notInRange = (address: string, resource: string, field: string, range: string): Danger => ({
  ...notOfNetwork(address, resource, field),
  phrase: phrase("safety.address-not-in-range", { address, resource, range }),
});
