import { poll } from "@/common/poll";
import { clocksNotRight } from "@/features/drills/server/clock-guard";
import type { PlannedFault } from "@/features/drills/server/drill-fault";
import type { Failed } from "@/features/drills/server/drill-parts";
import type { ClusterState } from "@/protocol/console-state";
import { phrase, problemError } from "@/protocol/phrase";
import type { OperationRun } from "@/server/operations/engine/operation-run";

/** The agent's result of the undo. */
export interface TakenBack {
  undone: boolean;
  wasOver: boolean;
}

/**
 * Waits until cluster time has corrected the clock. If the agent's undo then finds nothing to do, it was cluster time that
 * corrected it.
 * @throws ProblemError `drill.clock-not-back` | `drill.clock-put-back`
 */
export async function clockComesBack(
  run: OperationRun,
  { on, seconds }: Pick<PlannedFault, "on" | "seconds">,
  failed: Failed,
  stateNow: () => ClusterState | null,
  takeBack: () => Promise<TakenBack>,
): Promise<void> {
  const node = on.name;
  const failedAt = failed.failedAt ?? Date.now();
  await run.step(phrase("step.drill-clock-back", { node }), { node }, async () => {
    const until = failedAt + seconds * 1000;
    const isBack = () => {
      const state = stateNow();
      // Without the node's agent, the state only covers the clocks of the other nodes.
      return state !== null && state.nodes[node]?.agent === "connected" && clocksNotRight(state).length === 0;
    };
    const cameBack = await poll(isBack, { withinMs: until - Date.now(), everyMs: 100 });
    failed.undoneAt = cameBack ? Math.min(Date.now(), until) : until;
    const inTime = failed.undoneAt < until;
    const { undone, wasOver } = await takeBack();
    if (undone && wasOver) return;
    const waited = Math.round((failed.undoneAt - failedAt) / 1000);
    throw undone || !inTime ? notBack(node, waited) : putBack(node);
  });
}

const notBack = (node: string, seconds: number) =>
  problemError({ code: "drill.clock-not-back", params: { node, seconds } });

const putBack = (node: string) => problemError({ code: "drill.clock-put-back", params: { node } });
