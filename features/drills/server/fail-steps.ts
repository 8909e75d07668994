import { setTimeout as pause } from "node:timers/promises";
import { poll, retry } from "@/common/poll";
import type { DrillFailure } from "@/features/drills/protocol";
import { clockComesBack, type TakenBack } from "@/features/drills/server/clock-comes-back";
import type { PlannedFault } from "@/features/drills/server/drill-fault";
import type { DrillParts, Failed } from "@/features/drills/server/drill-parts";
import type { ClusterState } from "@/protocol/console-state";
import type { Definition } from "@/protocol/definition";
import type { RequestOf } from "@/protocol/operation";
import { phrase } from "@/protocol/phrase";
import { commander, participantsOf } from "@/server/operations/engine/commander";
import type { OperationRun } from "@/server/operations/engine/operation-run";
import { requireGroup } from "@/server/operations/steps/member-steps";

/** A request that hangs is known to be lost after a second. */
const KNOWN_AFTER_MS = 1500;
/** Longer than the usual intervals of resource checks, so the cluster has noticed the failure. */
const NOTICED_WITHIN_MS = 60_000;
const UNDONE_WITHIN_MS = 60_000;

/** Lets the agent of a node make the fault, and makes sure that it is undone. */
export async function failBy(
  run: OperationRun,
  { on, fault, seconds, title }: PlannedFault,
  failure: DrillFailure,
  failed: Failed,
  before: ClusterState | null,
  stateNow: () => ClusterState | null,
): Promise<void> {
  const node = on.name;
  const failedAt = await run.step(title, { node }, async () => {
    const { inMs } = await run.task(on, "fault.inject", { id: run.id, fault, seconds }, 30);
    return Date.now() + inMs;
  });
  failed.failedAt = failedAt;
  const noticed = () => isNoticed(failure, before, stateNow());
  const lastsMs = "seconds" in failure ? failure.seconds * 1000 : null;
  await run.step(phrase("step.drill-watch"), {}, async () => {
    const sinceMs = Date.now() - failedAt;
    await pause(Math.max(0, (lastsMs ?? KNOWN_AFTER_MS) - sinceMs));
    const withinMs = NOTICED_WITHIN_MS - Math.max(KNOWN_AFTER_MS, sinceMs);
    if (lastsMs === null) await poll(noticed, { withinMs, everyMs: 100 });
  });
  if (fault.kind === "crash") return;
  if (fault.kind === "clock-ahead")
    return clockComesBack(run, { on, seconds }, failed, stateNow, () => undo(run, on));
  // Only removes the record, so that another fault can be made there.
  if (fault.kind === "kill") return void (await undo(run, on));
  const { undone } = await run.step(phrase("step.drill-undo", { node }), { node }, () => undo(run, on));
  // If there was nothing to undo, the node had done it at the planned time, or when it restarted.
  if (lastsMs !== null) failed.undoneAt = undone ? Date.now() : Math.min(Date.now(), failedAt + lastsMs);
}

/** Retries, as the failure may have disconnected the agent. */
const undo = (run: OperationRun, on: PlannedFault["on"]): Promise<TakenBack> =>
  retry(() => run.task(on, "fault.undo", { id: run.id }, 15), { withinMs: UNDONE_WITHIN_MS, everyMs: 500 });

/** Failures that the console causes itself: it moves a group, or disconnects the agents. */
export async function failHere(
  run: OperationRun,
  { clusterId, plan: { failure } }: RequestOf<"drill.run">,
  definition: Definition,
  parts: DrillParts,
  failed: Failed,
): Promise<void> {
  if (failure.kind === "console-off") {
    const { seconds } = failure;
    await run.step(phrase("step.drill-console-off", { seconds }), {}, async () => {
      failed.failedAt = Date.now();
      parts.disconnectFor(
        participantsOf(definition).map(({ serverId }) => serverId),
        seconds * 1000,
      );
      await pause(seconds * 1000);
    });
    failed.undoneAt = Date.now();
    return;
  }
  if (failure.kind !== "move") throw new Error(`no fault was planned for ${failure.kind}`);
  const { group, node } = failure;
  const on = await commander(run, parts, await parts.definitions.load(clusterId));
  const { kind, resources } = requireGroup(definition, group);
  const names = resources.map(({ name }) => name);
  const type = kind === "promotable" ? "group.move-promoted" : "group.move";
  failed.failedAt = Date.now();
  await run.step(phrase("step.drill-move", { group, node }), { node }, () =>
    run.task(on, type, { group, resources: names, node, seconds: 120 }, 130),
  );
  await pause(KNOWN_AFTER_MS);
}

/**
 * Whether the cluster has noticed a failure without a duration. Before that, it would seem to have recovered already.
 */
export function isNoticed(
  failure: DrillFailure,
  before: ClusterState | null,
  now: ClusterState | null,
): boolean {
  if (failure.kind === "node-crash") return now?.nodes[failure.node]?.state !== "up";
  if (failure.kind === "clock-changed") return now?.clock.wrong?.node === failure.node;
  if (failure.kind !== "service-killed") return true;
  const counted = (state: ClusterState | null) =>
    JSON.stringify(state?.resources[failure.resource]?.failCounts);
  return counted(before) !== counted(now);
}
