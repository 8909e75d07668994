import { retry } from "@/common/poll";
import { compile } from "@/compiler/compile";
import { engineNameOf } from "@/compiler/corosync-conf/engine-name";
import { sameConf } from "@/compiler/corosync-conf/sections";
import { RESTART_MAINTENANCE_ID, withRestartMaintenance } from "@/compiler/editing/maintenance";
import { driftOf } from "@/compiler/live-configuration";
import { isIdle } from "@/features/watchdog-fencing/server/idle-cluster";
import type { Definition } from "@/protocol/definition";
import { phrase } from "@/protocol/phrase";
import { requireNoDrift } from "@/server/operations/checks/require-no-drift";
import { type ClusterParts, commander, participantsOf } from "@/server/operations/engine/commander";
import type { StoredDefinition } from "@/server/operations/engine/definition-book";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";
import { startEngines } from "@/server/operations/executors/cluster-service";
import { applyGuarded } from "@/server/operations/steps/apply-guarded";
import { distributeConf } from "@/server/operations/steps/link-steps";
import { disconnect } from "@/server/operations/steps/release-witness";

const SECONDS = 60;

/**
 * Undoes what an interrupted change to `wanted` has left, and returns the node to command the cluster through.
 * @throws ProblemError `cluster.drifted` for any other difference
 */
export async function undoInterrupted(
  run: OperationRun,
  parts: ClusterParts,
  stored: StoredDefinition,
  wanted: Definition,
): Promise<Participant> {
  if (isIdle(stored.definition)) await startStopped(run, stored.definition);
  // The reports of nodes that have just started take a moment.
  const on = await retry(() => commander(run, parts, stored), { withinMs: 15_000, everyMs: 500 });
  await undoWitness(run, stored.definition, wanted, on);
  await undoCib(run, stored, wanted, on);
  await requireNoDrift(run, stored, on);
  return on;
}

async function startStopped(run: OperationRun, definition: Definition): Promise<void> {
  const nodes = participantsOf(definition);
  const reports = await Promise.all(nodes.map((node) => run.task(node, "host.report", {})));
  // An interrupted start may have left out the connection to the witness.
  if (definition.witness || reports.some(({ services }) => !services.pacemaker.active))
    await startEngines(run, nodes);
}

/** A first witness that is in corosync.conf, but in no revision. */
async function undoWitness(
  run: OperationRun,
  definition: Definition,
  wanted: Definition,
  on: Participant,
): Promise<void> {
  if (definition.witness || !wanted.witness) return;
  const nodes = participantsOf(definition);
  const found = await Promise.all(nodes.map((node) => run.task(node, "cluster.read-configuration", {})));
  const countOf = (each: Definition) =>
    found.filter(({ corosyncConf }) => sameConf(corosyncConf, compile(each, "masked").corosyncConf)).length;
  if (countOf(wanted) === 0 || countOf(wanted) + countOf(definition) < nodes.length) return;
  const section = phrase("section.undo");
  await waitForAll(run, definition, on);
  await disconnect(run, nodes, section);
  await distributeConf(run, nodes, definition, engineNameOf(definition), on, section);
}

/** The maintenance of a restart, or watchdog fencing that is in the CIB, but in no revision. */
async function undoCib(
  run: OperationRun,
  stored: StoredDefinition,
  wanted: Definition,
  on: Participant,
): Promise<void> {
  const { definition, secrets } = stored;
  const { xml } = await run.task(on, "cib.read", {});
  const isLive = (each: Definition) => driftOf(each, secrets, xml).length === 0;
  const isRestarting = xml.includes(RESTART_MAINTENANCE_ID);
  const left = isRestarting ? withRestartMaintenance(definition) : wanted;
  if (isLive(definition) || !isLive(left) || !(isRestarting || wanted.watchdogFencing)) return;
  // A stopped node may still run services, so it must be back before the maintenance ends.
  await (isRestarting ? startEngines(run, participantsOf(definition)) : waitForAll(run, definition, on));
  const check = () => requireNoDrift(run, { ...stored, definition: left }, on);
  await run.step(
    phrase("step.apply-configuration"),
    { node: on.name, section: phrase("section.undo") },
    async () => applyGuarded(run, on, compile(definition, secrets).configuration, await check(), check),
  );
}

const waitForAll = (run: OperationRun, { nodes }: Definition, on: Participant) =>
  run.step(phrase("step.wait-online"), {}, () =>
    run.task(
      on,
      "cluster.wait-online",
      { nodes: nodes.map(({ name }) => name), seconds: SECONDS },
      SECONDS + 10,
    ),
  );
