import { shortForm } from "@/features/firewalls/compiler/address-range";
import { isSameFamily, type Ports, portsText } from "@/features/firewalls/compiler/openings";
import { type Opening, portSchema } from "@/features/firewalls/protocol";
import type { Definition, NodeDefinition } from "@/protocol/definition";
import type { HostReport } from "@/protocol/host-report";
import type { Phrase } from "@/protocol/problem";
import { isInSubnet, isSameAddress } from "@/protocol/subnet";

/** Connections to one address of a server. */
export interface Flow {
  serverId: string;
  to: string;
  /** The machine that connects; null: clients. It needs only one of its flows. */
  peer: { name: string; address: string } | null;
}

/** A port that a cluster needs. */
export interface Need {
  id: string;
  purpose: Phrase;
  /** null: unknown. */
  ports: Ports | null;
  flows: Flow[];
  /** The application may use further ports: deleting its check, for example, does not end that service. */
  mayHaveMore?: boolean;
  /** The group at which the administrator can list all ports. */
  listedAt?: string;
  /** For clients: the group with the address, and the address's subnet if it has one. */
  service?: { group: string; subnet: string | null };
}

/** The current report of a server; null: its agent is silent. */
export type HostOf = (serverId: string) => HostReport | null;

export const need = (purpose: Phrase, ports: Ports | null, flows: Flow[]): Need => ({
  id: [purpose.code.split(".").at(-1), ...Object.values(purpose.params), ports ? portsText(ports) : "?"].join(
    " ",
  ),
  purpose,
  ports,
  flows,
});

/** null: it is no port. */
export function portOf(protocol: Ports["protocol"], value: string | number | undefined): Ports | null {
  const port = portSchema.safeParse(Number(value)).data;
  return port ? { protocol, port, lastPort: port } : null;
}

/** From each node to every other one, within each network. */
export const between = (
  nodes: readonly Pick<NodeDefinition, "name" | "serverId">[],
  networks: readonly { interfaces: readonly { node: string; address: string }[] }[],
): Flow[] =>
  networks.flatMap(({ interfaces }) =>
    nodes.flatMap(({ name, serverId }) => {
      const to = interfaces.find(({ node }) => node === name)?.address;
      if (!to) return [];
      return interfaces
        .filter(({ node, address }) => node !== name && isSameFamily(address, to))
        .map(({ node, address }) => ({ serverId, to, peer: { name: node, address } }));
    }),
  );

/** Every node may get the address, so every node needs the port. */
export const forClients = (
  { nodes, networks }: Pick<Definition, "nodes" | "networks">,
  purpose: Phrase,
  ports: Ports | null,
  { group, address }: { group: string; address: string },
): Need => ({
  ...need(
    purpose,
    ports,
    nodes.map(({ serverId }) => ({ serverId, to: address, peer: null })),
  ),
  service: { group, subnet: networks.find(({ subnet }) => isInSubnet(address, subnet))?.subnet ?? null },
});

/** Any rule may be for an unknown port. */
export const mayCover = (rule: Opening, ports: Ports | null): boolean =>
  !ports || (ports.protocol === rule.protocol && ports.port <= rule.lastPort && rule.port <= ports.lastPort);

/** Whether a rule is for this flow. The administrator chooses the clients. */
export const serves = (rule: Opening, { ports }: Need, { to, peer }: Flow): boolean =>
  isSameAddress(rule.to, to) &&
  mayCover(rule, ports) &&
  (!peer || shortForm(rule.from) === shortForm(peer.address));
