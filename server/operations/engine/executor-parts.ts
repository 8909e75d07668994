import { poll } from "@/common/poll";
import { engineNameOf } from "@/compiler/corosync-conf/engine-name";
import { phrase } from "@/protocol/phrase";
import { surroundingsOf } from "@/protocol/surroundings";
import type { ServerRegistry } from "@/server/agents/server-registry";
import type { Clusters } from "@/server/clusters/clusters";
import { groupsOn } from "@/server/clusters/groups-on";
import { outageSince } from "@/server/clusters/outage";
import { commandNode } from "@/server/operations/engine/command-node";
import { participantsOf } from "@/server/operations/engine/commander";
import type { ExecutorParts } from "@/server/operations/engine/operation-kind";

/** How long a node's records of a move may take to arrive. */
const RECORDS_WAIT_MS = 3000;

/** What executors need, from the console's clusters and joined servers. */
export function executorParts(
  clusters: Clusters,
  servers: ServerRegistry,
  others: Pick<
    ExecutorParts,
    "nodeSettings" | "lifecycles" | "agentPackage" | "agentOf" | "recordDeparture" | "forgetDeparture"
  >,
): ExecutorParts {
  const participant = (serverId: string) => ({ name: servers.require(serverId).hostname, serverId });
  return {
    definitions: {
      async load(clusterId) {
        const { definition, revision, creationOperationId } = clusters.require(clusterId);
        const secrets = await clusters.secrets(clusterId);
        return { clusterId, revision, definition, secrets, creationOperationId };
      },
      revision: (clusterId, revision) => clusters.revision(clusterId, revision),
      async create({ clusterId, ...change }) {
        await clusters.save(clusterId, { ...change, expectedRevision: null });
      },
      async save(stored, change) {
        const { revision, creationOperationId, clusterId } = stored;
        const saved = await clusters.save(clusterId, {
          ...change,
          expectedRevision: revision,
          creationOperationId,
        });
        return {
          ...stored,
          revision: saved.revision,
          definition: saved.definition,
          secrets: { ...stored.secrets, ...change.secrets },
        };
      },
      creationDone: (clusterId) => clusters.finishCreation(clusterId),
      remove: (clusterId) => clusters.remove(clusterId),
    },
    commandNode: (clusterId, run) =>
      commandNode(
        () => clusters.state(clusterId),
        (wait) => run.step(phrase("step.wait-known"), {}, wait),
      ),
    async outageSince(clusterId, group, resources, since) {
      const owner = clusters.state(clusterId)?.groups[group]?.owner ?? null;
      const recorded = async () => {
        // What was done stays done when the records cannot be read.
        const events = await clusters.events(clusterId).catch(() => []);
        return outageSince(events, resources, owner, since)?.outageMs ?? false;
      };
      const outage = await poll(recorded, { withinMs: RECORDS_WAIT_MS, everyMs: 100 });
      if (outage === false) return null;
      // The dashboard shows what clients measured, where that contradicts the records.
      const last = await clusters.readLastFailover(clusterId, group);
      return (last?.kind === "move" && last.at >= since ? last.outageMs : null) ?? outage;
    },
    groupsOn: (clusterId, node) => groupsOn(clusters.state(clusterId)?.groups ?? {}, node),
    clusterNames: () => clusters.all().map(({ definition }) => definition.name),
    namesAtWitness: (serverId, exceptClusterId) =>
      clusters
        .all()
        .filter(({ id, definition }) => id !== exceptClusterId && definition.witness?.serverId === serverId)
        .map(({ definition }) => engineNameOf(definition)),
    stateOf: (clusterId) => clusters.state(clusterId),
    hostOf: (serverId) => clusters.report(serverId).host,
    around: (definition) =>
      surroundingsOf(definition.nodes.map(({ serverId }) => clusters.report(serverId).host)),
    nodeState: (clusterId, node) => clusters.state(clusterId)?.nodes[node]?.state ?? null,
    participant,
    clockOf: (serverId) => clusters.report(serverId).host?.clock ?? null,
    hostnameOf: (serverId) => participant(serverId).name,
    hasCluster: (serverId) => clusters.report(serverId).host?.existingCluster.corosyncConf ?? false,
    forgetServer: (serverId) => servers.forget(serverId),
    nodesOf: async (clusterId) => participantsOf(clusters.require(clusterId).definition),
    secretsOf: (clusterId) => clusters.secrets(clusterId),
    revisionSecrets: (clusterId, revision) => clusters.revisionSecrets(clusterId, revision),
    setApproval: (clusterId, on) => clusters.setApproval(clusterId, on),
    recordFenceTest: (stored, device, test) => clusters.recordFenceTest(stored, device, test),
    keepFenceCheck: clusters.keepFenceCheck,
    fenceChecksOf: clusters.fenceChecksOf,
    forgetFenceTest: (clusterId, device) => clusters.forgetFenceTest(clusterId, device),
    clusterMade() {},
    perform: () => Promise.reject(new Error("only a running operation has parts")),
    ...others,
  };
}
