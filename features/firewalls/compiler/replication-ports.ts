import { applicationsOf } from "@/compiler/applications/applications";
import { clusterDisksOf } from "@/compiler/editing/cluster-disks";
import { groupsOf } from "@/compiler/editing/cluster-objects";
import { settingsOf } from "@/compiler/editing/disk-settings";
import { between, type Flow, type HostOf, type Need, need, portOf } from "@/features/firewalls/compiler/need";
import { isSameFamily, type Ports } from "@/features/firewalls/compiler/openings";
import { remoteSiteJob } from "@/features/storage/remote-site/protocol";
import { IPSEC_PORT } from "@/features/storage/replicated-disks/protocol";
import { FOLDER_AGENT } from "@/features/storage/synced-folders/protocol";
import type { Definition } from "@/protocol/definition";
import { groupBy } from "@/protocol/group-by";
import { ipAddressSchema } from "@/protocol/names";
import { phrase } from "@/protocol/phrase";
import { isSameAddress } from "@/protocol/subnet";

/** The ports over which data is copied. The definition does not say which network a database or folder uses, so all count. */
export function replicationPorts(definition: Definition, hostOf: HostOf): Need[] {
  const flows = between(definition.nodes, definition.networks);
  const ofClaims = applicationsOf(definition).flatMap(({ name, claims }) =>
    claims.flatMap(({ kind, id }) => {
      if (kind === "replicated-disk") return diskPorts(definition, hostOf, id);
      if (kind !== "database") return [];
      return need(phrase("firewall.for.database", { name }), databasePort(definition, hostOf, id), flows);
    }),
  );
  const ofFolders = groupsOf(definition).flatMap(({ name, resources }) =>
    resources
      .filter(({ type }) => type === FOLDER_AGENT)
      .map(({ parameters }) =>
        need(phrase("firewall.for.folder", { name }), portOf("tcp", parameters.ssh_port ?? 22), flows),
      ),
  );
  return [...ofClaims, ...ofFolders, ...sitePorts(definition)];
}

/** null: no node reports it, or they disagree. */
export function databasePort({ nodes }: Definition, hostOf: HostOf, engine: string): Ports | null {
  const copies = nodes
    .flatMap(({ serverId }) => hostOf(serverId)?.databases ?? [])
    .filter((copy) => copy.engine === engine);
  const [port, other] = new Set(copies.flatMap(({ server }) => server?.port ?? []));
  return other === undefined ? portOf("tcp", port) : null;
}

/** Each server's own file decides its port, so no node can name a port for another one. */
function diskPorts({ nodes, networks }: Definition, hostOf: HostOf, name: string): Need[] {
  const flows = between(nodes, networks);
  const purpose = phrase("firewall.for.disk", { name });
  const placed = flows.flatMap((flow) => {
    const disk = hostOf(flow.serverId)?.firewall?.disks.find(({ resource }) => resource === name);
    const [own, other] = [flow.to, flow.peer?.address ?? ""].map((wanted) =>
      disk?.ends.find(({ address }) => isSameAddress(address, wanted)),
    );
    return !disk || (own && other) ? [{ flow, port: own?.port, isEncrypted: disk?.isEncrypted }] : [];
  });
  // It may use a network that the definition lacks.
  if (placed.length === 0) return [need(purpose, null, flows)];
  // A server without a firewall does not report its disks.
  const shown = placed.some(({ port }) => port)
    ? placed.filter(({ flow }) => hostOf(flow.serverId)?.firewall !== null)
    : placed;
  const flowsOf = (some: typeof placed) => some.map(({ flow }) => flow);
  return [
    ...[...groupBy(shown, ({ port }) => port)].map(([port, each]) =>
      need(purpose, portOf("tcp", port), flowsOf(each)),
    ),
    ...ipsecPort(name, flowsOf(shown.filter(({ isEncrypted }) => isEncrypted))),
  ];
}

export const ipsecPort = (name: string, flows: Flow[]): Need[] =>
  flows.length > 0 ? [need(phrase("firewall.for.disk", { name }), portOf("udp", IPSEC_PORT), flows)] : [];

const drbdNameOf = (definition: Definition, resource: string): string =>
  applicationsOf(definition)
    .flatMap(({ claims }) => claims)
    .find(({ data }) => data === resource)?.id ?? "";

/** For a disk that is replicated in clear text so far. */
export function encryptionPorts(definition: Definition, hostOf: HostOf, resource: string): Need[] {
  const name = drbdNameOf(definition, resource);
  return ipsecPort(
    name,
    diskPorts(definition, hostOf, name).find(({ ports }) => ports?.protocol !== "udp")?.flows ?? [],
  );
}

/** A node's first copy of a disk takes the port and the network of the remaining copy. */
export function newCopyPorts(
  definition: Definition,
  hostOf: HostOf,
  { resource, node }: { resource: string; node: string },
): Need[] {
  const { nodes, networks } = definition;
  const name = drbdNameOf(definition, resource);
  const disk = nodes
    .flatMap(({ serverId }) => hostOf(serverId)?.firewall?.disks ?? [])
    .find((each) => each.resource === name);
  return (disk?.ends ?? []).flatMap(({ address, port }) =>
    networks.flatMap((network) => {
      const keeper = network.interfaces.find((each) => isSameAddress(each.address, address))?.node;
      if (!keeper || keeper === node) return [];
      const isOfPair = (each: { name: string } | null) => each?.name === keeper || each?.name === node;
      const flows = between(nodes.filter(isOfPair), [network]).filter(({ peer }) => isOfPair(peer));
      return [
        need(phrase("firewall.for.disk", { name }), portOf("tcp", port), flows),
        ...ipsecPort(name, disk?.isEncrypted ? flows : []),
      ];
    }),
  );
}

/** A network for heartbeats alone does not reach another site. */
export const siteInterfaces = ({ networks }: Definition) =>
  networks.filter(({ role }) => role !== "private").flatMap((each) => each.interfaces);

/** From these addresses of another site to every node. */
export const siteFlows = (definition: Definition, peers: readonly string[]): Flow[] =>
  definition.nodes.flatMap(({ name, serverId }) =>
    peers.flatMap((peer) =>
      siteInterfaces(definition)
        .filter(({ node, address }) => node === name && isSameFamily(address, peer))
        .map(({ address }) => ({ serverId, to: address, peer: { name: peer, address: peer } })),
    ),
  );

function sitePorts(definition: Definition): Need[] {
  return clusterDisksOf(definition).map((disk) => {
    const peers = settingsOf(disk, remoteSiteJob)?.peers ?? [];
    const addresses = peers.map(({ host }) => host).filter((host) => ipAddressSchema.safeParse(host).success);
    return need(
      phrase("firewall.for.site", { name: disk.group }),
      portOf("tcp", peers[0]?.port),
      siteFlows(definition, addresses),
    );
  });
}
