import { compile } from "@/compiler/compile";
import { fenceDevicesOf } from "@/compiler/editing/cluster-objects";
import { withRestartMaintenance } from "@/compiler/editing/maintenance";
import { isNative } from "@/protocol/cib-model/native-part";
import type { Definition, Secrets } from "@/protocol/definition";
import { phrase, problemError } from "@/protocol/phrase";
import { type Phrase, toProblem } from "@/protocol/problem";
import { participantsOf } from "@/server/operations/engine/commander";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";
import { activeResources } from "@/server/operations/steps/renamed-again-online";

const START_SECONDS = 60;

/**
 * Restarts Corosync and Pacemaker on one node after the other, for settings that they only read when they start. The
 * cluster is in maintenance meanwhile: running resources are not interrupted, and nothing fails over. Each restarted
 * node finds its running resources before the next node follows.
 * @param definition has the configuration that the CIB has now: it is applied again afterwards
 * @throws ProblemError `engine.restart-refused` | `engine.left-in-maintenance` | what the restart throws
 */
export async function restartEngines(
  run: OperationRun,
  definition: Definition,
  secrets: Secrets,
  on: Participant,
  section?: Phrase,
): Promise<void> {
  requireRestartable(definition);
  const nodes = participantsOf(definition);
  const names = nodes.map(({ name }) => name);
  const online = () =>
    run.step(phrase("step.wait-online"), { section }, () =>
      run.task(on, "cluster.wait-online", { nodes: names, seconds: START_SECONDS }, START_SECONDS + 10),
    );
  await online();
  const active = await activeResources(run, on);
  // Fence devices do not run while nothing is managed.
  for (const { name } of fenceDevicesOf(definition)) active.delete(name);
  const apply = (wanted: Definition) =>
    run.task(on, "cib.apply", { configuration: compile(wanted, secrets).configuration, guard: null });
  await run.step(phrase("step.hold-still"), { node: on.name, section }, () =>
    apply(withRestartMaintenance(definition)),
  );
  const manage = () =>
    run.step(phrase("step.manage-again"), { node: on.name, section }, () => apply(definition));
  try {
    for (const node of nodes) {
      await run.step(phrase("step.restart-engine", { node: node.name }), { node: node.name, section }, () =>
        run.task(node, "cluster.restart", { seconds: START_SECONDS }, 3 * START_SECONDS),
      );
      await online();
      await run.step(phrase("step.find-again", { node: node.name }), { node: node.name, section }, () =>
        run.task(
          node,
          "resources.wait",
          { active: [...active], inactive: [], seconds: START_SECONDS },
          START_SECONDS + 10,
        ),
      );
    }
  } catch (thrown) {
    // Of a node that is not back the others would start what still runs there.
    const whole = await online().then(
      () => true,
      () => false,
    );
    if (!whole) throw leftInMaintenance(thrown);
    await manage();
    throw thrown;
  }
  await manage();
}

/**
 * What needs the cluster's own locks would freeze or be torn while Corosync is away beneath it.
 * @throws ProblemError `engine.restart-refused`
 */
export function requireRestartable({ configuration }: Definition): void {
  const text = JSON.stringify((configuration.resources ?? []).filter((resource) => !isNative(resource)));
  const needs = /"type":"(controld|clvm|lvmlockd|o2cb)"/.exec(text)?.[1];
  if (!needs) return;
  throw problemError({ code: "engine.restart-refused", params: { type: needs } });
}

const leftInMaintenance = (thrown: unknown) =>
  problemError(
    {
      code: "engine.left-in-maintenance",
      params: { failed: toProblem(thrown).message },
    },
    { cause: thrown },
  );
