import { poll } from "@/common/poll";
import type { DrillPlan } from "@/features/drills/protocol";
import { clocksNotRight } from "@/features/drills/server/clock-guard";
import { obstaclesOf } from "@/features/drills/server/drill-guard";
import { type Probing, SERVED } from "@/features/drills/server/probing";
import type { ClusterState } from "@/protocol/console-state";
import { problemError } from "@/protocol/phrase";
import type { OperationRun } from "@/server/operations/engine/operation-run";

const RECOVERED_WITHIN_MS = 300_000;

/** Waits until another drill could start, fence devices and watchdogs have their earlier state, and every service answers. */
export async function recover(
  run: OperationRun,
  plan: DrillPlan,
  before: ClusterState | null,
  stateNow: () => ClusterState | null,
  probing: Probing,
): Promise<void> {
  const asked: DrillPlan = { ...plan, failure: { kind: "console-off", seconds: 5 } };
  const obstacles = (state: ClusterState | null) => {
    const facts = { takenOver: {}, leavesWithout: {}, checkedEvery: {}, clockHost: null, other: null };
    return [
      ...obstaclesOf({ ...facts, state, plan: asked }),
      ...(state && plan.failure.kind === "clock-changed" ? clocksNotRight(state) : []),
    ];
  };
  const isRecovered = () => {
    const state = stateNow();
    const served = probing.status().every(({ inARow }) => inARow >= SERVED);
    return obstacles(state).length === 0 && served && fencingOf(state) === fencingOf(before);
  };
  if (await poll(isRecovered, { withinMs: RECOVERED_WITHIN_MS, everyMs: 200 })) return;
  for (const each of obstacles(stateNow()))
    await run.check(each, {}, async () => ({ state: "failed", finding: null }));
  throw problemError({ code: "drill.not-recovered", params: { seconds: RECOVERED_WITHIN_MS / 1000 } });
}

const fencingOf = (state: ClusterState | null) =>
  JSON.stringify([
    Object.values(state?.fencing.devices ?? {}).map(({ name, state: now }) => [name, now]),
    state?.fencing.watchdog,
  ]);
