import type { Need } from "@/features/firewalls/compiler/need";
import { neededPorts } from "@/features/firewalls/compiler/needed-ports";
import { portRows } from "@/features/firewalls/compiler/port-rows";
import type { PortCell } from "@/features/firewalls/protocol";
import type { Definition } from "@/protocol/definition";
import type { Situation } from "@/server/attention/situation";

type NodePort = PortCell & { node: string; ports: string | null; need: Need };

/** Views change far more often than servers' reports. */
const last = new WeakMap<Definition, { hosts: Situation["hosts"]; found: NodePort[] }>();

/** Each needed port with its state on each node. Empty if no node has a firewall. */
export function nodePorts({ definition, hosts }: Situation): NodePort[] {
  if (!Object.values(hosts).some((host) => host?.firewall)) return [];
  const { nodes, networks } = definition;
  const known = last.get(definition);
  if (known && nodes.every(({ name }) => known.hosts[name] === hosts[name])) return known.found;
  const nameOf = (id: string) => nodes.find(({ serverId }) => serverId === id)?.name ?? "";
  const hostOf = (id: string) => hosts[nameOf(id)] ?? null;
  const found = neededPorts(definition, hostOf).flatMap((need) =>
    portRows([need], { hostOf, nodes, networks }).flatMap(({ ports, cells }) =>
      cells.map((cell) => ({ ...cell, node: nameOf(cell.serverId), ports, need })),
    ),
  );
  last.set(definition, { hosts, found });
  return found;
}

export const listOf = (values: (string | null)[]) => [...new Set(values)].join(", ");
