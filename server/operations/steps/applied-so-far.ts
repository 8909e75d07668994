import { toProblem } from "@/protocol/problem";
import { requireNoDrift } from "@/server/operations/checks/require-no-drift";
import type { StoredDefinition } from "@/server/operations/engine/definition-book";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";
import { goneResources, withStopped } from "@/server/operations/steps/stop-first";

/**
 * What the cluster has before a change, with its epoch. A resumed operation may have applied the change, or stopped its
 * resources, without storing it. That is no drift. @throws ProblemError `cluster.drifted`
 */
export async function appliedSoFar(
  run: OperationRun,
  before: StoredDefinition,
  { definition: after, secrets }: Pick<StoredDefinition, "definition" | "secrets">,
  on: Participant,
): Promise<{ live: StoredDefinition; epoch: string }> {
  const { definition } = before;
  const halfway = run.isResumed
    ? [
        { ...before, secrets, definition: { ...definition, configuration: after.configuration } },
        { ...before, definition: withStopped(definition, goneResources(definition, after)) },
      ]
    : [];
  let drifted: unknown;
  for (const live of [before, ...halfway]) {
    try {
      return { live, epoch: await requireNoDrift(run, live, on) };
    } catch (thrown) {
      if (toProblem(thrown).code !== "cluster.drifted") throw thrown;
      drifted ??= thrown;
    }
  }
  throw drifted;
}
