import { type DefinedFarm, farmsOf } from "@/features/load-balancing/compiler/read-farms";
import { serversInSubnet, withSettings } from "@/features/load-balancing/compiler/with-farm";
import { withServers } from "@/features/load-balancing/model/with-servers";
import type { Member } from "@/features/load-balancing/protocol-settings";
import type { Definition } from "@/protocol/definition";
import { problemError } from "@/protocol/phrase";
import { addressForm, isInSubnet, isSameAddress } from "@/protocol/subnet";

/**
 * Farms without servers that are no longer nodes, and with the nodes' current adapters and addresses.
 * @throws ProblemError if the change leaves a farm, or one of its routes, without a server
 */
export const farmsOnNodes = (before: Definition, after: Definition): Definition =>
  farmsOf(after).reduce((definition, farm) => {
    const servers = farm.servers.flatMap((server) => memberNow(before, after, farm, server) ?? []);
    if (JSON.stringify(servers) === JSON.stringify(farm.servers)) return definition;
    const names = servers.map(({ node }) => node);
    const { rules } = withServers({ ...farm, servers: [] }, names);
    const followed = { ...farm, servers, rules };
    const gone = farm.servers.map(({ node }) => node).filter((node) => !names.includes(node));
    const params = { farm: farm.name, nodes: gone.join(", ") };
    if (gone.length > 0 && serversInSubnet(followed).every(({ drained }) => drained)) {
      const served = serversInSubnet(farm).some(({ drained }) => !drained);
      if (served || servers.length === 0) throw problemError({ code: "farm.last-server-leaves", params });
    }
    if (rules.some(({ routes }) => routes.some((route) => route.servers.length === 0)))
      throw problemError({ code: "farm.route-server-leaves", params });
    if (serversInSubnet(followed).length === 0)
      throw problemError({ code: "farm.network-leaves", params: { farm: farm.name, address: farm.ip } });
    return withSettings(definition, followed);
  }, after);

/** null: it is no longer a node. Prefers the address that it has, then that of the same network. */
function memberNow(before: Definition, after: Definition, farm: DefinedFarm, server: Member): Member | null {
  if (!after.nodes.some(({ name }) => name === server.node)) return null;
  const interfacesIn = ({ networks }: Definition) =>
    networks.flatMap(({ name, interfaces }) =>
      interfaces.filter(({ node }) => node === server.node).map((each) => ({ ...each, network: name })),
    );
  const hasAddress = ({ address }: { address: string }) => isSameAddress(address, server.address);
  const network = interfacesIn(before).find(hasAddress)?.network;
  const own = interfacesIn(after);
  const found =
    own.find(hasAddress) ??
    own.find((each) => each.network === network) ??
    own.find(({ address }) => isInSubnet(address, farm.subnet));
  // A network that is only removed from the cluster's settings keeps its addresses.
  return found ? { ...server, adapter: found.adapter, address: addressForm(found.address) } : server;
}
