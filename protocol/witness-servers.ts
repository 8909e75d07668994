import { type ConsoleState, serverName } from "@/protocol/console-state";
import { subnetOf } from "@/protocol/subnet";

/** A joined server that is no node of the cluster and may serve it, with the addresses at which it may be reached, best first. */
export interface WitnessServer {
  serverId: string;
  hostname: string;
  addresses: string[];
}

/** A cluster's state or, without an id, its plan. */
export interface Witnessed {
  id?: string;
  nodes: Listed<{ name: string; serverId: string }>;
  networks: Listed<{ subnet: string }>;
}
type Listed<T> = Record<string, T> | T[];

/** An address on a network that the nodes are on too comes first: no router is between them. */
export function witnessServers(
  { servers }: Pick<ConsoleState, "servers">,
  { id: clusterId, nodes, networks }: Witnessed,
): WitnessServer[] {
  const members = Object.values(nodes).map(({ serverId }) => serverId);
  const subnets = Object.values(networks).map(({ subnet }) => subnet);
  return Object.values(servers)
    .filter(({ id, joinedFor }) => !members.includes(id) && (joinedFor ?? clusterId) === clusterId)
    .map((server) => {
      const { id, report } = server;
      const found = (report?.interfaces ?? [])
        .filter(({ loopback }) => !loopback)
        .flatMap(({ addresses }) => addresses.filter(({ secondary, linkLocal }) => !secondary && !linkLocal));
      const near = ({ address, prefix }: (typeof found)[number]) =>
        subnets.includes(subnetOf(address, prefix)) ? 0 : 1;
      const addresses = found.sort((a, b) => near(a) - near(b)).map(({ address }) => address);
      return { serverId: id, hostname: serverName(server), addresses };
    })
    .sort((a, b) => a.hostname.localeCompare(b.hostname));
}
