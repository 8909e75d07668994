import { ProblemError } from "@/protocol/problem";
import { guardOf } from "@/server/operations/checks/require-no-drift";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";

const ATTEMPTS = 3;

/**
 * Resource agents and administrators also change parts of the CIB that no definition decides, such as attributes of nodes.
 * This moves the epoch. The change is then tried again, with the epoch from `checkAgain`, which throws if it may not be.
 * Returns the new epoch.
 */
export async function applyGuarded(
  run: OperationRun,
  on: Participant,
  configuration: string,
  epoch: string,
  checkAgain: () => Promise<string>,
): Promise<string> {
  for (let attempt = 1, seen = epoch; ; attempt++) {
    try {
      return (await run.task(on, "cib.apply", { configuration, guard: guardOf(seen) })).epoch;
    } catch (thrown) {
      const moved = thrown instanceof ProblemError && thrown.problem.code === "cib.changed";
      if (!moved || attempt === ATTEMPTS) throw thrown;
      seen = await checkAgain();
    }
  }
}
