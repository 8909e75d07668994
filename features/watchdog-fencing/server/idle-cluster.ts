import { fencesByWatchdog } from "@/compiler/editing/watchdog-option";
import type { Definition } from "@/protocol/definition";
import { participantsOf } from "@/server/operations/engine/commander";
import type { OperationRun } from "@/server/operations/engine/operation-run";
import { startEngines, stopEngines } from "@/server/operations/executors/cluster-service";
import { stopPacemaker } from "@/server/operations/steps/stop-pacemaker-first";

const STOP_SECONDS = 60;

/** Whether the cluster runs nothing and fences nobody, so that all its nodes can stop and start at once. */
export const isIdle = (definition: Definition): boolean =>
  (definition.configuration.resources ?? []).length === 0 && !fencesByWatchdog(definition);

export async function restartIdleCluster(run: OperationRun, definition: Definition): Promise<void> {
  const nodes = participantsOf(definition);
  try {
    // SBD may run on some nodes already.
    await stopPacemaker(run, nodes, STOP_SECONDS);
    await stopEngines(run, nodes, STOP_SECONDS, { staysEnabled: true });
  } finally {
    await startEngines(run, nodes);
  }
}
