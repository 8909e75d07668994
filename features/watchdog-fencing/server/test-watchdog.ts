import { randomUUID } from "node:crypto";
import { poll } from "@/common/poll";
import { MINUTE_MS, SECOND_MS } from "@/common/time-units";
import type { ClusterState } from "@/protocol/console-state";
import { phrase, problemError } from "@/protocol/phrase";
import { groupsOn } from "@/server/clusters/groups-on";
import type { Executor } from "@/server/operations/engine/operation-kind";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";
import { requireNode } from "@/server/operations/executors/node-operations";

const BOOT_MINUTES = 20;

export function requireIdle(state: ClusterState | null, node: string): void {
  if (!state?.watchdogFencing) throw problemError({ code: "watchdog.not-on" });
  const groups = groupsOn(state.groups, node).join(", ");
  if (groups) throw problemError({ code: "watchdog.not-idle", params: { node, groups } });
}

/** The node leaves the cluster for the test, so the others neither fence it nor wait for it. */
export const testWatchdog: Executor<"watchdog-fencing.test"> = async (run, { clusterId, node }, parts) => {
  requireIdle(parts.stateOf(clusterId), node);
  const server = requireNode((await parts.definitions.load(clusterId)).definition, node);
  await parts.perform("stop", { type: "node.stop-service", clusterId, node });
  const start = () => parts.perform("start", { type: "node.start-service", clusterId, node });
  try {
    // The device that failed is no longer used, so its successor is tested too.
    const hasPassed = (await tryWatchdog(run, server, false)) || (await tryWatchdog(run, server, true));
    if (!hasPassed) throw problemError({ code: "watchdog.none" });
  } catch (thrown) {
    // The start is refused if no watchdog is left.
    await start().catch(() => {});
    throw thrown;
  }
  await start();
};

async function tryWatchdog(run: OperationRun, server: Participant, skipsFailed: boolean): Promise<boolean> {
  const about = { node: server.name };
  const id = randomUUID();
  const { watchdog, result } = await run.step(phrase("step.watchdog-test", about), about, async () => {
    // A reset ends the task without an answer.
    const failure = await run
      .task(server, "watchdog.test", { id, skipsFailed }, 90)
      .catch((thrown) => thrown);
    const read = async () => {
      const test = await run.task(server, "watchdog.read-test", { id }).catch(() => null);
      return test?.result ? test : false;
    };
    const test = await poll(read, { withinMs: BOOT_MINUTES * MINUTE_MS, everyMs: SECOND_MS });
    if (!test) throw problemError({ code: "watchdog.not-back", params: { ...about, minutes: BOOT_MINUTES } });
    if (test.result === "interrupted") throw failure;
    return test;
  });
  await run.check(phrase("step.watchdog-kind", about), about, async () =>
    result === "passed"
      ? { state: "succeeded", finding: phrase("watchdog.passed", { watchdog }) }
      : { state: "warning", finding: phrase("watchdog.failed", { watchdog }) },
  );
  return result === "passed";
}
