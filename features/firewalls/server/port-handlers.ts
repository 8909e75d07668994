import { atField } from "@/compiler/field-problems";
import { manualCommands } from "@/features/firewalls/compiler/manual-commands";
import type { HostOf, Need } from "@/features/firewalls/compiler/need";
import { neededPorts } from "@/features/firewalls/compiler/needed-ports";
import {
  type Planners,
  plannedPorts,
  portsOfNewCluster,
  portsOfNewNodes,
} from "@/features/firewalls/compiler/planned-ports";
import { portRows } from "@/features/firewalls/compiler/port-rows";
import { isManaged, type PortTable } from "@/features/firewalls/protocol";
import { currentHosts } from "@/features/firewalls/server/current-hosts";
import type { Definition } from "@/protocol/definition";
import { groupBy } from "@/protocol/group-by";
import type { HostReport } from "@/protocol/host-report";
import { routedNetwork } from "@/protocol/routed-network";
import { isIPv6Form } from "@/protocol/subnet";
import type { FeatureParts } from "@/server/feature-parts";
import type { Handlers } from "@/server/http/api-routes";
import type { Participant } from "@/server/operations/engine/operation-run";
import { sharedNetworks } from "@/server/operations/steps/shared-networks";

export function portHandlers(
  parts: FeatureParts,
  planners: Planners,
): Pick<Handlers, "listPorts" | "previewPorts" | "previewNodePorts"> {
  const { access, clusters, servers } = parts;
  const hostOf = currentHosts(parts);

  function tableOf(
    needs: readonly Need[],
    { nodes, networks }: Pick<Definition, "nodes" | "networks">,
  ): PortTable {
    const rows = portRows(needs, { hostOf, nodes, networks });
    const cells = groupBy(
      rows.flatMap((row) => row.cells),
      ({ serverId }) => serverId,
    );
    const described = [...cells].map(([serverId, own]) => {
      const host = hostOf(serverId);
      const firewall = firewallOf(host);
      const missing = own.flatMap((cell) => (cell.state === "limited" ? [] : cell.missing));
      const name =
        nodes.find((each) => each.serverId === serverId)?.name ?? servers.require(serverId).hostname;
      return {
        serverId,
        name,
        firewall,
        commands: host && !isManaged(firewall) ? manualCommands(host, missing) : [],
      };
    });
    return { servers: described, rows };
  }

  return {
    async listPorts({ params }) {
      const { definition } = clusters.require(params.id);
      return tableOf(neededPorts(definition, hostOf), definition);
    },
    async previewPorts({ params, body, by }) {
      // A planned witness is outside the cluster, and so is its firewall.
      access.require(
        by,
        access.needOf("clusterId" in body ? { ...body, clusterId: params.id } : body),
        params.id,
      );
      const { definition } = clusters.require(params.id);
      const definitionOf = (id: string) => clusters.require(id).definition;
      const newWitness =
        body.type === "watchdog-fencing.enable"
          ? await planners.newWitnessOf(definition, { ...body, clusterId: params.id }, parts.live.current)
          : null;
      const context = { ...planners, hostOf, definitionOf, newWitness };
      return tableOf(plannedPorts(definition, body, context), definition);
    },
    async previewNodePorts({ body: { serverIds, clusterId } }) {
      const added = [...new Set(serverIds)].map((serverId, i) => ({
        serverId,
        name: atField(`serverIds.${i}`, "server.unknown", () => servers.require(serverId)).hostname,
      }));
      if (!clusterId)
        return tableOf(portsOfNewCluster(added, networksOf(added, hostOf)), { nodes: [], networks: [] });
      const { definition } = atField("clusterId", "cluster.unknown", () => clusters.require(clusterId));
      return tableOf(portsOfNewNodes(definition, added, hostOf), definition);
    },
  };
}

function firewallOf(host: HostReport | null): PortTable["servers"][number]["firewall"] {
  const firewall = host?.firewall;
  return firewall?.kind ?? (firewall === null || firewall?.filters ? "none" : "unknown");
}

/** The networks that the analysis probes. */
export function networksOf(servers: readonly Participant[], hostOf: HostOf) {
  const reports = servers.flatMap(({ name, serverId }) =>
    [hostOf(serverId) ?? []].flat().map((report) => ({ name, report })),
  );
  const direct = sharedNetworks(reports);
  const routed = direct.every(({ subnet }) => isIPv6Form(subnet)) && routedNetwork(reports);
  const networks = direct.map(({ subnet, addresses }) => ({
    subnet,
    interfaces: Object.entries(addresses).map(([node, address]) => ({ node, address })),
  }));
  return routed ? [routed, ...networks] : networks;
}
