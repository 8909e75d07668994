import ipaddr from "ipaddr.js";
import type { HostReport } from "@/protocol/host-report";
import { isInSubnet, subnetOf } from "@/protocol/subnet";

/**
 * The private network of servers that share no subnet, as in the zones of a cloud: each server's first private IPv4
 * address, and a subnet of at least a /16 around them all. null: a server has no such address.
 */
export function routedNetwork(
  servers: readonly { name: string; report: Pick<HostReport, "interfaces"> | null }[],
): { subnet: string; interfaces: { node: string; adapter: string; address: string }[] } | null {
  const interfaces = servers.flatMap(({ name: node, report }) =>
    (report?.interfaces ?? [])
      .flatMap(({ name: adapter, addresses }) =>
        addresses
          .filter(
            ({ address, family, secondary }) =>
              family === "ipv4" && !secondary && ipaddr.parse(address).range() === "private",
          )
          .map(({ address }) => ({ node, adapter, address })),
      )
      .slice(0, 1),
  );
  const [first] = interfaces;
  if (!first || interfaces.length < servers.length) return null;
  for (let prefix = 16; prefix >= 8; prefix--) {
    const subnet = subnetOf(first.address, prefix);
    if (interfaces.every(({ address }) => isInSubnet(address, subnet))) return { subnet, interfaces };
  }
  return null;
}
