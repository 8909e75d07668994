import { withWitness } from "@/compiler/editing/edit-witness";
import { problemsOf, requireNone } from "@/compiler/field-problems";
import { definitionOfPlan } from "@/compiler/plan/definition-of-plan";
import { freeName, proposedName } from "@/features/service-protection/model/names";
import type { PairChoice } from "@/features/service-protection/protocol";
import { checkFolders } from "@/features/service-protection/server/check-choice";
import { type Planned, planProtection } from "@/features/service-protection/server/plan-protection";
import type { Planning } from "@/features/service-protection/server/planning";
import { type ClusterPlan, clusterPlanSchema } from "@/protocol/cluster-plan";
import type { ConsoleState, ServerState } from "@/protocol/console-state";
import { findNetworks } from "@/protocol/find-networks";
import { phrase, problemError } from "@/protocol/phrase";
import { isInSubnet } from "@/protocol/subnet";
import { requireSupported } from "@/server/operations/checks/require-supported";
import { clusterExists } from "@/server/operations/executors/create-cluster";

/** With a watchdog, a false alarm resets a busy server, and a takeover waits far longer than this anyway. */
const PATIENT_TIMING = { tokenMs: 5000, linkMode: "active" };

export interface Pair {
  cluster: ClusterPlan;
  witnessServerId: string;
}

export function checkPairChoice({ servers }: Pick<ConsoleState, "servers">, choice: PairChoice): void {
  checkFolders(choice.folders, []);
  const fields = ["serverId", "standbyServerId", "witnessServerId"] as const;
  const ids = fields.map((field) => choice[field]);
  requireNone(
    problemsOf((report) => {
      for (const [i, field] of fields.entries()) {
        const id = choice[field];
        if (id === undefined) continue;
        if (!servers[id]) report(field, "server.unknown");
        else if (ids.indexOf(id) < i) report(field, "server.twice");
        else if (servers[id].joinedFor) report(field, "server.joined-for-other");
      }
    }),
  );
}

/** Plans a cluster of two free servers, and the protection on it. Changes nothing. */
export async function planPair(
  planning: Planning,
  choice: PairChoice,
  id: string,
): Promise<Planned & { pair: Pair }> {
  const state = planning.live.current;
  checkPairChoice(state, choice);
  const source = requireFree(state.servers[choice.serverId]);
  const standby = requireFree(state.servers[choice.standbyServerId]);
  const name = choice.name ?? proposedName(choice.services[0] ?? "", []);
  const taken = Object.values(state.clusters).map((each) => each.name);
  const cluster = clusterOf(freeName(`${name}-Pair`, taken), [source, standby], choice.address);
  const witness = await planning.chooseWitness(state, cluster, choice.witnessServerId);
  const definition = withWitness(definitionOfPlan(cluster), witness);
  const names = {
    cluster: cluster.name,
    node: source.hostname,
    standby: standby.hostname,
    witness: requireConnected(state.servers[witness.serverId]).hostname,
  };
  const planned = await planProtection(
    planning,
    { definition, isNew: true },
    { ...choice, node: source.hostname, disk: null },
    id,
  );
  planned.plan.steps.unshift(phrase("protection.will-make-pair", names));
  planned.plan.warnings.push(phrase("protection.watchdog-limits", names));
  return { ...planned, pair: { cluster, witnessServerId: witness.serverId } };
}

function requireConnected(server: ServerState | undefined) {
  if (server?.connection !== "connected" || !server.report)
    throw problemError({ code: "protection.server-silent", params: { node: server?.hostname ?? "" } });
  return { ...server, report: server.report };
}

function requireFree(given: ServerState | undefined): ServerState {
  const server = requireConnected(given);
  const { corosyncConf, cib, name } = server.report.existingCluster;
  if (server.clusterId || corosyncConf || cib)
    throw clusterExists({ name: server.hostname, serverId: server.id }, name);
  requireSupported(server.hostname, server.report);
  return server;
}

/** The network of the address carries clients, even without a gateway. */
function clusterOf(name: string, servers: [ServerState, ServerState], address: string | null): ClusterPlan {
  const [{ hostname: node }, { hostname: other }] = servers;
  if (node.toLowerCase() === other.toLowerCase())
    throw problemError({ code: "protection.same-name", params: { node } });
  const networks = findNetworks(servers).toReversed();
  if (networks.length === 0) throw problemError({ code: "protection.no-shared-network" });
  return clusterPlanSchema.parse({
    name,
    nodes: servers.map(({ hostname, id }, index) => ({ name: hostname, nodeId: index + 1, serverId: id })),
    networks: networks.map((network, index) => ({
      ...network,
      role: address && isInSubnet(address, network.subnet) ? "mixed" : network.role,
      priority: index + 1,
    })),
    fencing: { enabled: false },
    timing: PATIENT_TIMING,
  });
}
