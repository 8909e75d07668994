import { ProblemError } from "@/protocol/problem";
import { guardOf, requireNoDrift } from "@/server/operations/checks/require-no-drift";
import type { StoredDefinition } from "@/server/operations/engine/definition-book";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";

const ATTEMPTS = 3;

/**
 * Resource agents and administrators also change parts of the CIB that no definition decides, such as attributes of nodes.
 * This moves the epoch. The change is tried again unless the CIB or a corosync.conf differs from `current`.
 * Returns the new epoch.
 */
export async function applyGuarded(
  run: OperationRun,
  current: StoredDefinition,
  on: Participant,
  configuration: string,
  epoch: string,
): Promise<string> {
  for (let attempt = 1, seen = epoch; ; attempt++) {
    try {
      return (await run.task(on, "cib.apply", { configuration, guard: guardOf(seen) })).epoch;
    } catch (thrown) {
      const moved = thrown instanceof ProblemError && thrown.problem.code === "cib.changed";
      if (!moved || attempt === ATTEMPTS) throw thrown;
      seen = await requireNoDrift(run, current, on);
    }
  }
}
