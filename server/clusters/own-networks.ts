import { fenceDevicesOf, groupsOf } from "@/compiler/editing/cluster-objects";
import type { Definition } from "@/protocol/definition";
import { hostingOf } from "@/protocol/hosting-of";
import { addressOfResource } from "@/protocol/resource-claims";
import { isInSubnet, isSameAddress } from "@/protocol/subnet";
import { surroundingsOf } from "@/protocol/surroundings";
import type { NodeReport } from "@/server/clusters/evidence";

/** From the console, these lead to its own machine or to its cloud's metadata service. */
const LOCAL = [
  "0.0.0.0/8",
  "127.0.0.0/8",
  "169.254.0.0/16",
  "100.100.100.200/32",
  "::/96",
  "::ffff:0:0/96",
  "fe80::/10",
  "fd00:ec2::254/128",
];

/** Whether an address is in a network of the cluster, in its range at a cloud provider, or in a subnet of its nodes' adapters. */
export function isInOwnNetworks(
  address: string,
  definition: Definition,
  report: (serverId: string) => Pick<NodeReport, "host">,
): boolean {
  const isIn = (subnet: string | null) => subnet !== null && isInSubnet(address, subnet);
  if (LOCAL.some(isIn)) return false;
  if (definition.networks.some(({ subnet }) => isIn(subnet))) return true;
  if (isIn(hostingOf(fenceDevicesOf(definition)).range)) return true;
  // A group's address in a foreign subnet is the adapter's first address there, and would vouch for itself.
  const ofGroups = groupsOf(definition).flatMap(({ resources }) =>
    resources.flatMap((resource) => addressOfResource(resource) ?? []),
  );
  const hosts = definition.nodes.flatMap(({ serverId }) => report(serverId).host ?? []);
  return surroundingsOf(
    hosts.map((host) => ({
      ...host,
      interfaces: host.interfaces.map((adapter) => ({
        ...adapter,
        addresses: adapter.addresses.filter(
          (own) => !ofGroups.some((each) => isSameAddress(each, own.address)),
        ),
      })),
    })),
  ).subnets.some(isIn);
}
