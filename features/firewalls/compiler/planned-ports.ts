import { settleLinks } from "@/compiler/corosync-conf/links";
import { applyEdits } from "@/compiler/editing/apply-edit";
import { withGroup, withMember } from "@/compiler/editing/edit-groups";
import { mayAddPorts } from "@/features/firewalls/compiler/may-add-ports";
import {
  between,
  type Flow,
  forClients,
  type HostOf,
  type Need,
  need,
  portOf,
} from "@/features/firewalls/compiler/need";
import { HEARTBEAT_PORT, neededPorts, TIME_PORT } from "@/features/firewalls/compiler/needed-ports";
import {
  encryptionPorts,
  ipsecPort,
  newCopyPorts,
  siteFlows,
  siteInterfaces,
} from "@/features/firewalls/compiler/replication-ports";
import { TARGET_PORT } from "@/features/storage/iscsi-target/protocol";
import { needsEncryption } from "@/features/storage/replicated-disks/protocol";
import type { ConsoleState } from "@/protocol/console-state";
import type { Definition, Witness } from "@/protocol/definition";
import type { OperationRequest, RequestOf } from "@/protocol/operation";
import { phrase } from "@/protocol/phrase";
import { proposedPort } from "@/protocol/service-port";
import { isInSubnet } from "@/protocol/subnet";

const FIRST_DISK_PORT = 7789;

type Server = { name: string; serverId: string };

/** What other features' operations make of a definition. */
export interface Planners {
  withGroups(
    definition: Definition,
    request: Pick<RequestOf<"application.create">, "groups" | "joins" | "servers">,
  ): Definition;
  withPlannedFarm(definition: Definition, request: RequestOf<"farm.create" | "farm.change">): Definition;
  newWitnessOf(
    definition: Definition,
    request: RequestOf<"watchdog-fencing.enable">,
    state: ConsoleState,
  ): Promise<Witness | null>;
}

interface Context extends Omit<Planners, "newWitnessOf"> {
  newWitness?: Witness | null;
  hostOf: HostOf;
  definitionOf(clusterId: string): Definition;
}

/** The ports that an operation would add to those of a cluster. */
export const plannedPorts = (definition: Definition, request: OperationRequest, context: Context): Need[] =>
  without(portsAfter(definition, request, context), neededPorts(definition, context.hostOf));

function portsAfter(definition: Definition, request: OperationRequest, context: Context): Need[] {
  const { nodes, networks } = definition;
  const { hostOf, definitionOf, withGroups, withPlannedFarm } = context;
  if (!mayAddPorts(request)) return [];
  switch (request.type) {
    case "configuration.change":
      return neededPorts(settleLinks(definition, applyEdits(definition, request.edits)), hostOf);
    case "group.create":
      return neededPorts(withGroup(definition, request.group), hostOf);
    case "resource.create":
      return neededPorts(withMember(definition, request.group, request.resource), hostOf);
    case "application.add":
      return neededPorts(withGroups(definition, { groups: [], joins: request }), hostOf);
    case "application.create":
      return neededPorts(withGroups(definition, request), hostOf);
    case "farm.create":
    case "farm.change":
      return neededPorts(withPlannedFarm(definition, request), hostOf);
    case "watchdog-fencing.enable":
      return context.newWitness ? neededPorts({ ...definition, witness: context.newWitness }, hostOf) : [];
    case "node.replace-server": {
      const { node, serverId } = request;
      const replaced = nodes.map((each) => (each.name === node ? { ...each, serverId } : each));
      return neededPorts({ ...definition, nodes: replaced }, hostOf);
    }
    case "iscsi-target.create": {
      const { address, resource } = request;
      const purpose = phrase("firewall.for.clients", { name: "iSCSI", address });
      return [forClients(definition, purpose, portOf("tcp", TARGET_PORT), { group: resource, address })];
    }
    case "remote-site.link": {
      const standby = definitionOf(request.standby.clusterId);
      return [portOfSite(definition, standby, request.port), portOfSite(standby, definition, request.port)];
    }
    case "folder.synchronise": {
      const purpose = phrase("firewall.for.folder", { name: request.group });
      return [need(purpose, portOf("tcp", request.settings.port), between(nodes, networks))];
    }
    case "database.create": {
      const { name, engine, network } = request;
      const source = hostOf(nodes.find((each) => each.name === request.source)?.serverId ?? "");
      const instance = source?.databaseInstances?.find((each) => each.name === request.instance);
      const ports = portOf("tcp", instance?.port ?? proposedPort([{ type: engine, parameters: {} }]));
      const flows = between(
        nodes,
        networks.filter((each) => each.name === network),
      );
      const ofClients = [request.address, request.readAddress ?? []].flat().map((address) =>
        forClients(definition, phrase("firewall.for.clients-assumed", { name, address }), ports, {
          group: name,
          address,
        }),
      );
      return [need(phrase("firewall.for.database", { name }), ports, flows), ...ofClients];
    }
    case "replicated-disk.create": {
      const hasCopy = (name: string) => request.disks.some(({ node }) => node === name);
      const owners = nodes.filter(({ name }) => hasCopy(name));
      const used = owners
        .flatMap(({ serverId }) => hostOf(serverId)?.firewall?.disks ?? [])
        .flatMap(({ ends }) => ends);
      let port = FIRST_DISK_PORT;
      while (used.some((end) => end.port === port)) port++;
      const network = networks.filter(({ name }) => name === request.network);
      const flows = between(owners, network).filter(({ peer }) => peer && hasCopy(peer.name));
      const { name, encrypt = needsEncryption(network[0]) } = request;
      return [
        need(phrase("firewall.for.disk", { name }), portOf("tcp", port), flows),
        ...ipsecPort(name, encrypt ? flows : []),
      ];
    }
    case "replicated-disk.configure":
      return request.encrypt ? encryptionPorts(definition, hostOf, request.resource) : [];
    case "replicated-disk.replace":
      return newCopyPorts(definition, hostOf, request);
  }
}

function portOfSite(site: Definition, other: Definition, port: number): Need {
  const peers = siteInterfaces(other).map(({ address }) => address);
  return need(phrase("firewall.for.site", { name: site.name }), portOf("tcp", port), siteFlows(site, peers));
}

/** The ports that new nodes add, on themselves and on the other servers. */
export function portsOfNewNodes(definition: Definition, servers: readonly Server[], hostOf: HostOf): Need[] {
  const interfacesIn = (subnet: string) =>
    servers.flatMap(({ name: node, serverId }) =>
      (hostOf(serverId)?.interfaces ?? [])
        .flatMap(({ name: adapter, addresses }) =>
          addresses
            .filter(({ address, secondary }) => !secondary && isInSubnet(address, subnet))
            .map(({ address }) => ({ node, adapter, address })),
        )
        .slice(0, 1),
    );
  const after = {
    ...definition,
    nodes: [
      ...definition.nodes,
      ...servers.map((each) => ({ ...each, nodeId: 0, description: "", paused: null })),
    ],
    networks: definition.networks.map((each) => ({
      ...each,
      interfaces: [...each.interfaces, ...interfacesIn(each.subnet)],
    })),
  };
  return without(neededPorts(after, hostOf), neededPorts(definition, hostOf));
}

/** The links are not chosen yet, so each network needs the ports of all. */
export const portsOfNewCluster = (
  servers: readonly Server[],
  networks: readonly { subnet: string; interfaces: { node: string; address: string }[] }[],
): Need[] => [
  ...networks.flatMap((network) =>
    networks.map((_, link) =>
      need(
        phrase("firewall.for.heartbeat", { network: network.subnet }),
        portOf("udp", HEARTBEAT_PORT + link),
        between(servers, [network]),
      ),
    ),
  ),
  need(phrase("firewall.for.time-optional"), portOf("udp", TIME_PORT), between(servers, networks)),
];

function without(after: readonly Need[], before: readonly Need[]): Need[] {
  const keyOf = ({ ports }: Need, { serverId, to, peer }: Flow) =>
    JSON.stringify([ports, serverId, to, peer?.address]);
  const known = new Set(before.flatMap((each) => each.flows.map((flow) => keyOf(each, flow))));
  return after
    .map((each) => ({ ...each, flows: each.flows.filter((flow) => !known.has(keyOf(each, flow))) }))
    .filter(({ flows }) => flows.length > 0);
}
