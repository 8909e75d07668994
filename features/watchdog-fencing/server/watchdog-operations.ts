import { retry } from "@/common/poll";
import { withNodesFollowed } from "@/compiler/applications/follow-nodes";
import { engineNameOf } from "@/compiler/corosync-conf/engine-name";
import { fenceDevicesOf } from "@/compiler/editing/cluster-objects";
import { withWitness } from "@/compiler/editing/edit-witness";
import { fencesByWatchdog } from "@/compiler/editing/watchdog-option";
import { atField } from "@/compiler/field-problems";
import { requireSafe } from "@/compiler/safety/check-safety";
import { withoutWatchdog, withWatchdog } from "@/features/watchdog-fencing/compiler/with-watchdog";
import {
  armWatchdogs,
  disarmWatchdogs,
  prepareWatchdogs,
} from "@/features/watchdog-fencing/server/arm-watchdogs";
import { newWitnessOf } from "@/features/watchdog-fencing/server/choose-witness";
import { isIdle } from "@/features/watchdog-fencing/server/idle-cluster";
import { requireIdle, testWatchdog } from "@/features/watchdog-fencing/server/test-watchdog";
import { undoInterrupted } from "@/features/watchdog-fencing/server/undo-interrupted";
import { requireMembers, requireWitnessVotes } from "@/features/watchdog-fencing/server/watchdog-guards";
import type { ClusterState, ConsoleState } from "@/protocol/console-state";
import type { Definition } from "@/protocol/definition";
import type { RequestOf } from "@/protocol/operation";
import { problemError } from "@/protocol/phrase";
import { revisionReason, withUserReason } from "@/protocol/revision-summary";
import type { FeatureOperationParts } from "@/server/feature-parts";
import { type ClusterParts, participantsOf } from "@/server/operations/engine/commander";
import type { StoredDefinition } from "@/server/operations/engine/definition-book";
import type { CheckParts, OperationKinds } from "@/server/operations/engine/operation-kind";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";
import { requireConfirmed } from "@/server/operations/executors/remove-cluster";
import { changeDefinition } from "@/server/operations/steps/change-definition";
import { requireRestartable } from "@/server/operations/steps/restart-engines";

type Kinds = Pick<
  OperationKinds,
  "watchdog-fencing.enable" | "watchdog-fencing.disable" | "watchdog-fencing.test"
>;

export const watchdogOperations = ({ live }: Pick<FeatureOperationParts, "live">): Kinds => ({
  "watchdog-fencing.enable": {
    check({ witnessServerId }, parts) {
      if (witnessServerId)
        atField("witnessServerId", "server.unknown", () => parts.participant(witnessServerId));
    },
    foresee: async (request, parts) => void (await planOn(request, parts, live.current)),
    async execute(run, request, parts) {
      const wanted = await planOn(request, parts, live.current);
      const stored = await parts.definitions.load(request.clusterId);
      const { definition, secrets } = stored;
      const on = await makeReady(run, parts, stored, wanted);
      await prepareWatchdogs(run, participantsOf(definition));
      const change = async (reason: string, next: Definition) =>
        (await changeDefinition(run, parts, request.clusterId, reason, () => next)).stored.definition;
      // A revision of its own: after an interruption, Restore Configuration must not take the witness from a running SBD.
      const now = keepsWitness(definition, wanted)
        ? definition
        : await change(revisionReason("revised.watchdog-witness"), {
            ...definition,
            witness: wanted.witness,
          });
      // In a repair too, SBD comes before the CIB.
      if (now.watchdogFencing) await armWatchdogs(run, now, { on, secrets });
      await change(revisionReason("revised.watchdog-on"), withWatchdog(now));
    },
  },
  "watchdog-fencing.disable": {
    check({ confirmNoFencing }, _parts, { definition }) {
      if (definition.watchdogFencing && fenceDevicesOf(definition).length === 0)
        atField("confirmNoFencing", "name.not-confirmed", () =>
          requireConfirmed(definition.name, confirmNoFencing ?? ""),
        );
    },
    foresee: async ({ clusterId }, parts) => void (await planOff(clusterId, parts)),
    async execute(run, { clusterId, reason }, parts) {
      const wanted = await planOff(clusterId, parts);
      await makeReady(run, parts, await parts.definitions.load(clusterId), wanted);
      const summary = withUserReason(revisionReason("revised.watchdog-off"), reason);
      const { stored, on } = await changeDefinition(run, parts, clusterId, summary, () => wanted);
      await disarmWatchdogs(run, stored.definition, { on, secrets: stored.secrets });
    },
  },
  "watchdog-fencing.test": {
    check: ({ node, confirmName }) =>
      atField("confirmName", "name.not-confirmed", () => requireConfirmed(node, confirmName)),
    foresee: async ({ clusterId, node }, parts) => requireIdle(parts.stateOf(clusterId), node),
    execute: testWatchdog,
  },
});

async function planOn(
  request: RequestOf<"watchdog-fencing.enable">,
  parts: CheckParts,
  state: ConsoleState,
): Promise<Definition> {
  const { clusterId } = request;
  const { definition } = await parts.definitions.load(clusterId);
  const witness = await newWitnessOf(definition, request, state);
  if (witness && parts.namesAtWitness(witness.serverId, clusterId).includes(engineNameOf(definition)))
    throw problemError({ code: "watchdog.witness-unfit" });
  const wanted = witness ? withWitness(withWatchdog(definition), witness) : withWatchdog(definition);
  // Also a repair must leave none of this feature's dangers.
  requireSafe({ ...definition, watchdogFencing: undefined }, withNodesFollowed(definition, wanted));
  foreseeRestarts(definition, wanted, parts.stateOf(clusterId));
  return wanted;
}

/** If it is off already, the operation removes what an interrupted one has left on the nodes. */
async function planOff(clusterId: string, parts: CheckParts): Promise<Definition> {
  const { definition } = await parts.definitions.load(clusterId);
  const wanted = withoutWatchdog(definition);
  if (fencesByWatchdog(wanted)) throw problemError({ code: "watchdog.other-sbd" });
  if (definition.watchdogFencing && definition.nodes.length === 2 && !definition.witness)
    throw problemError({ code: "watchdog.witness-silent" });
  requireSafe(definition, wanted);
  foreseeRestarts(definition, wanted, parts.stateOf(clusterId));
  return wanted;
}

const keepsWitness = (definition: Definition, wanted: Definition) =>
  definition.witness?.serverId === wanted.witness?.serverId;

function foreseeRestarts(definition: Definition, wanted: Definition, cluster: ClusterState | null): void {
  requireRestartable(definition);
  // The operation itself starts nodes that an interrupted one has left stopped.
  const mayStartNodes =
    (isIdle(definition) || cluster?.drift) &&
    definition.nodes.every(({ name }) => cluster?.nodes[name]?.agent === "connected");
  if (!mayStartNodes) requireVotes(definition, wanted, cluster);
}

/** Returns the node to command the cluster through. */
async function makeReady(
  run: OperationRun,
  parts: ClusterParts,
  stored: StoredDefinition,
  wanted: Definition,
): Promise<Participant> {
  const on = await undoInterrupted(run, parts, stored, wanted);
  await retry(async () => requireVotes(stored.definition, wanted, parts.stateOf(stored.clusterId)), {
    withinMs: 30_000,
    everyMs: 200,
  });
  return on;
}

/** Each node must be able to restart its cluster service while the others keep quorum. */
function requireVotes(definition: Definition, wanted: Definition, cluster: ClusterState | null): void {
  requireMembers(definition, cluster);
  if (keepsWitness(definition, wanted)) requireWitnessVotes(cluster);
}
