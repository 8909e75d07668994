import type { DrillStore } from "@/features/drills/server/drill-store";
import { toProblem } from "@/protocol/problem";
import type { FeatureParts } from "@/server/feature-parts";
import type { Log } from "@/server/log";
import { isTemporary } from "@/server/operations/request-for";

const EVERY_MS = 2000;

/**
 * Requests each drill when it is due, with the rights of the user who scheduled it. Retries while another change runs. A
 * drill that is too late by then is refused when it starts, so it appears in the history. Returns the function that ends this.
 */
export function keepDrillSchedule(
  drills: Pick<DrillStore, "due" | "advance">,
  ask: FeatureParts["requestFor"],
  log: Log,
): () => void {
  let busy = false;
  const look = async () => {
    if (busy) return;
    busy = true;
    try {
      for (const due of await drills.due(Date.now())) {
        const { operationId: id, clusterId, plan, confirmName, at, by } = due;
        try {
          await ask({ id, type: "drill.run", clusterId, plan, confirmName, scheduledAt: at }, by);
        } catch (thrown) {
          if (isTemporary(toProblem(thrown).code)) continue;
          // The user has lost the right, or the plan's objects are gone. The audit has the refusal.
          log.warn({ err: thrown, schedule: due.id }, "a scheduled drill was refused");
        }
        await drills.advance(due, Date.now());
      }
    } catch (error) {
      log.debug({ error }, "the drills that are due could not be read");
    } finally {
      busy = false;
    }
  };
  const timer = setInterval(() => void look(), EVERY_MS);
  return () => clearInterval(timer);
}
