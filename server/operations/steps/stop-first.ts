import { compile } from "@/compiler/compile";
import { primitivesOf } from "@/compiler/editing/cluster-objects";
import { withOnline } from "@/compiler/editing/edit-groups";
import { isCancelled } from "@/protocol/cancellation";
import type { Definition } from "@/protocol/definition";
import { phrase } from "@/protocol/phrase";
import { toProblem } from "@/protocol/problem";
import { requireNoDrift } from "@/server/operations/checks/require-no-drift";
import { cancelledProblem } from "@/server/operations/engine/cancelled-problem";
import type { StoredDefinition } from "@/server/operations/engine/definition-book";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";
import { applyGuarded } from "@/server/operations/steps/apply-guarded";
import { waitOffline } from "@/server/operations/steps/wait-resources";

/** Resources that a change takes out or gives another name; for Pacemaker a renamed one is another one. */
export function goneResources(before: Definition, after: Definition): string[] {
  const left = new Set(primitivesOf(after).map(({ id }) => id));
  return primitivesOf(before)
    .filter(({ id, class: standard }) => standard !== "stonith" && !left.has(id))
    .map(({ id }) => id);
}

export const withStopped = (definition: Definition, resources: readonly string[]): Definition =>
  resources.reduce((all, id) => withOnline(all, id, false), definition);

/**
 * Stops what a change is about to take out of the configuration, in the order that still holds there. Otherwise
 * Pacemaker would stop it in no order, and at the same time as a renamed one is started under its new name: what an
 * agent starts and stops would be the same thing. Answers what the cluster has
 * from then on, and the epoch.
 */
export async function stopFirst(
  run: OperationRun,
  on: Participant,
  stored: StoredDefinition,
  gone: readonly string[],
  guard: string,
): Promise<{ held: StoredDefinition; guard: string }> {
  const { definition, secrets } = stored;
  const old = compile(definition, secrets).configuration;
  const stopped = withStopped(definition, gone);
  const { configuration } = compile(stopped, secrets);
  let epoch = guard;
  if (configuration !== old) {
    const title = phrase("step.stop-first", { resources: gone.join(", ") });
    epoch = await run.step(title, { node: on.name }, () =>
      applyGuarded(run, on, configuration, guard, () => requireNoDrift(run, stored, on)),
    );
  }
  try {
    await waitOffline(run, on, [...gone], definition);
  } catch (thrown) {
    if (configuration !== old) await run.task(on, "cib.apply", { configuration: old, guard: null });
    if (isCancelled(toProblem(thrown).code))
      throw cancelledProblem({ leaves: "cancelled.rolled-back" }, run.cancelledBy ?? run.user);
    throw thrown;
  }
  return { held: { ...stored, definition: stopped }, guard: epoch };
}
