import { propertyChanges } from "@/compiler/editing/property-changes";
import { driftOf, withLiveConfiguration } from "@/compiler/live-configuration";
import { simulatedConfiguration } from "@/compiler/simulated-configuration";
import type { AnswerOf } from "@/protocol/api";
import type { ConfigurationChange } from "@/protocol/configuration-change";
import type { ClusterState } from "@/protocol/console-state";
import type { Definition, Secrets } from "@/protocol/definition";
import type { AgentHub } from "@/server/agents/agent-hub";
import { type ClusterAgent, firstAnswer } from "@/server/http/cluster-agents";

interface Decided {
  revision: number;
  definition: Definition;
  secrets: Secrets;
}

/** What `cluster.put-back` would change on the live cluster, and what the scheduler would then do. */
export async function previewPutBack(
  { revision, definition, secrets }: Decided,
  state: ClusterState | undefined,
  agents: ClusterAgent[],
  hub: Pick<AgentHub, "runTask">,
): Promise<AnswerOf<"previewChange">> {
  const { xml, simulation } = await firstAnswer(agents, async ({ serverId }) => ({
    ...(await hub.runTask(serverId, "cib.read", {})),
    simulation: await hub.runTask(serverId, "simulate.configuration", {
      configuration: simulatedConfiguration(definition, secrets),
    }),
  }));
  // corosync.conf is compared whenever it changes on a node, so the last result is current.
  const inFiles = (state?.drift?.changes ?? []).filter(({ object }) => object.endsWith(": corosync.conf"));
  const changes = [...inFiles, ...driftOf(definition, secrets, xml)].map(turned);
  const properties = propertyChanges(withLiveConfiguration(definition, xml).definition, definition);
  return { revision, changes, properties, warnings: [], simulation };
}

const opposite = { added: "removed", removed: "added", changed: "changed", moved: "moved" } as const;

/** Reverses a difference: from what the cluster has now to what it gets. */
const turned = ({ ours, theirs, what, ...rest }: ConfigurationChange): ConfigurationChange => ({
  ...rest,
  what: opposite[what],
  ours: theirs,
  theirs: ours,
});
