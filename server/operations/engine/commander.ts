import type { ApplicationKind } from "@/protocol/application-kind";
import type { ClusterState, NodeState } from "@/protocol/console-state";
import type { Definition } from "@/protocol/definition";
import type { HostReport } from "@/protocol/host-report";
import { problemError } from "@/protocol/phrase";
import { notConnected } from "@/server/agents/not-connected";
import type { DefinitionBook, StoredDefinition } from "@/server/operations/engine/definition-book";
import type { Lifecycle } from "@/server/operations/engine/lifecycle";
import type { NodeSettings } from "@/server/operations/engine/node-settings";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";

/** What every operation on a cluster needs. */
export interface ClusterParts {
  definitions: DefinitionBook;
  /** From features, in the order in which they are applied. */
  nodeSettings: readonly NodeSettings[];
  lifecycles: Partial<Record<ApplicationKind, FeatureLifecycle>>;
  stateOf(clusterId: string): ClusterState | null;
  /** The last report of a server. */
  hostOf?(serverId: string): HostReport | null;
  /** @throws ProblemError `server.unknown` */
  participant(serverId: string): Participant;
  /** The names by which a witness knows the clusters it serves, except this one. */
  namesAtWitness(serverId: string, exceptClusterId: string): string[];
  nodeState(clusterId: string, node: string): NodeState["state"] | null;
  /**
   * The node through which a cluster is commanded now: in the quorate partition, the DC's at best; null where none is.
   * Waits a while where no node's view of it holds at the moment, which is a step of the operation.
   * @throws ProblemError `cluster.not-known` when none holds then either
   */
  commandNode(clusterId: string, run: OperationRun): Promise<string | null>;
}

export type FeatureLifecycle = Lifecycle<ClusterParts>;

/** All nodes of a definition as participants. */
export const participantsOf = (definition: Definition): Participant[] =>
  definition.nodes.map(({ name, serverId }) => ({ name, serverId }));

/** The nodes whose agents are connected now. Ask again after a wait. */
export const connectedNodes = (run: OperationRun, definition: Definition): Participant[] =>
  participantsOf(definition).filter((node) => run.isConnected(node));

/**
 * The participant through which to command a cluster.
 * @throws ProblemError `cluster.unreachable` when no agent is connected, `cluster.no-quorum` when none is in a
 * partition that may act, `cluster.not-known` when it is not known whether one is, `agent.not-connected` when the
 * chosen agent has just disconnected
 */
export async function commander(
  run: OperationRun,
  parts: ClusterParts,
  stored: StoredDefinition,
): Promise<Participant> {
  const { definition, clusterId } = stored;
  const params = { cluster: definition.name };
  const nodes = participantsOf(definition);
  if (connectedNodes(run, definition).length === 0) await run.awaitLateAgents(nodes);
  if (connectedNodes(run, definition).length === 0)
    throw problemError({ code: "cluster.unreachable", params });
  const name = await parts.commandNode(clusterId, run);
  if (name === null) throw problemError({ code: "cluster.no-quorum", params });
  await run.awaitLateAgents(nodes.filter((node) => node.name === name));
  const chosen = connectedNodes(run, definition).find((node) => node.name === name);
  if (!chosen) throw notConnected(name);
  return chosen;
}
