import { resourceIds } from "@/compiler/editing/cluster-objects";
import { type Protection, protectionsOf } from "@/features/service-protection/compiler/protections";
import { isSynced } from "@/features/service-protection/model/synced-store";
import { MAKES_DISK_SINCE } from "@/features/service-protection/protocol";
import type { ClusterState } from "@/protocol/console-state";
import { problemError } from "@/protocol/phrase";
import { type FeatureLifecycle, participantsOf } from "@/server/operations/engine/commander";
import type { LifecycleEvents } from "@/server/operations/engine/lifecycle";
import type { OperationRun } from "@/server/operations/engine/operation-run";

/** Without Stop Protecting, the service's folders would stay empty. An application that cannot run must remain deletable. */
function refuseRunning(protections: readonly Protection[], state: ClusterState | null): undefined {
  const running = protections.find(
    ({ group }) => !["offline", "failed"].includes(state?.groups[group]?.state ?? ""),
  );
  if (running) throw problemError({ code: "protection.stop-first", params: { group: running.group } });
}

/** To unmount a synchronised folder, an older resource agent would kill all processes of the node. */
async function requireRecentAgent(
  run: OperationRun,
  _: unknown,
  { after, node }: LifecycleEvents["addNode"],
): Promise<undefined> {
  if (
    run.isOlderThan(node, MAKES_DISK_SINCE) &&
    protectionsOf(after).some(({ service }) => isSynced(service))
  )
    throw problemError({ code: "application.agent-too-old", params: { node: node.name } });
}

const followed = { nothing: "The node guards or frees the units when it follows or leaves the cluster." };
const unaffected = { nothing: "The guards depend on no address, monitor or console." };

export const serviceLifecycle: FeatureLifecycle = {
  addNode: requireRecentAgent,
  evictNode: followed,
  cleanEvictedServer: followed,
  replaceServer: requireRecentAgent,
  changeAddresses: unaffected,
  maintenance: unaffected,
  release: unaffected,
  restoreApplication: { nothing: "Only Protect This Service may create it." },
  // Nothing is removed from nodes that do not answer.
  destroy: async (run, { stateOf }, { clusterId, before }) =>
    participantsOf(before).some((node) => run.isConnected(node))
      ? refuseRunning(protectionsOf(before), stateOf(clusterId))
      : undefined,
  // Stop Protecting leaves the group, or empties it first.
  deleteApplication: async (_, { stateOf }, { clusterId, before, after }) =>
    refuseRunning(
      protectionsOf(before).filter(({ group }) => !resourceIds(after).includes(group)),
      stateOf(clusterId),
    ),
};
