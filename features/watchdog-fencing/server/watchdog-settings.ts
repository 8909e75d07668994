import { fencesByWatchdog } from "@/compiler/editing/watchdog-option";
import { timeoutsOf } from "@/features/watchdog-fencing/compiler/watchdog-options";
import {
  armWatchdogs,
  configureWatchdogs,
  disarmWatchdogs,
  prepareWatchdogs,
  removeWatchdogSettings,
} from "@/features/watchdog-fencing/server/arm-watchdogs";
import {
  checkChange,
  checkRequest,
  requireMembers,
} from "@/features/watchdog-fencing/server/watchdog-guards";
import type { Definition } from "@/protocol/definition";
import { connectedNodes } from "@/server/operations/engine/commander";
import type { Command, NodeSettings } from "@/server/operations/engine/node-settings";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";
import { isLeftInMaintenance, Rollback } from "@/server/operations/engine/rollback";

const delayOf = (definition: Definition) => String(timeoutsOf(definition).fencedSeconds);
const changesDelay = (before: Definition, after: Definition) =>
  before.watchdogFencing === true && after.watchdogFencing === true && delayOf(before) !== delayOf(after);

const configureConnected = (run: OperationRun, definition: Definition) =>
  configureWatchdogs(run, definition, connectedNodes(run, definition));

/** SBD and systemd's units on the nodes. */
export const watchdogSettings: NodeSettings = {
  changes: (before, after) =>
    (changesDelay(before, after) ? after.nodes : []).map(({ name }) => ({
      object: `SBD: ${name}`,
      element: "sbd",
      what: "changed",
      field: "START_DELAY",
      ours: delayOf(before),
      theirs: delayOf(after),
    })),
  checkRequest,
  requirePossible(_run, before, after, reports) {
    checkChange(before, after, reports);
    if (changesDelay(before, after)) requireMembers(before, reports.state());
  },
  async apply(run, before, after, command) {
    if (after.watchdogFencing && !before.watchdogFencing) return switchOn(run, before, command);
    const rollback = new Rollback();
    if (changesDelay(before, after)) {
      rollback.add(() => configureConnected(run, before));
      await configureConnected(run, after).catch(async (thrown) => {
        throw await rollback.after(thrown);
      });
    }
    return () => rollback.run();
  },
  async applyWhereConnected(run, before, after) {
    if (changesDelay(before, after)) await configureConnected(run, after);
  },
  prepareServer,
  beforeStart: prepareServer,
};

async function prepareServer(run: OperationRun, server: Participant, definition: Definition): Promise<void> {
  if (!definition.watchdogFencing) return;
  await prepareWatchdogs(run, [server]);
  await configureWatchdogs(run, definition, [server]);
}

async function switchOn(
  run: OperationRun,
  before: Definition,
  command: Command,
): Promise<() => Promise<void>> {
  // The CIB of a cluster that was released and adopted again already counts on SBD.
  const isNew = !fencesByWatchdog(before);
  const rollback = new Rollback();
  const undo = () => disarmWatchdogs(run, before, command);
  await armWatchdogs(run, before, command).catch(async (thrown) => {
    // Engines that wait in maintenance for a node must not be restarted again.
    if (isNew) rollback.add(isLeftInMaintenance(thrown) ? () => removeWatchdogSettings(run, before) : undo);
    throw await rollback.after(thrown);
  });
  if (isNew) rollback.add(undo);
  return () => rollback.run();
}
