import { groupsOf } from "@/compiler/editing/cluster-objects";
import { monitorSecondsOf } from "@/compiler/editing/monitor-seconds";
import { fencesByWatchdog } from "@/compiler/editing/watchdog-option";
import type { Definition } from "@/protocol/definition";
import type { AgentEvent } from "@/protocol/event";
import { detectionMs, runningTiming } from "@/protocol/timing";

type Params = AgentEvent["params"];
type Noticed = Pick<AgentEvent, "resource" | "durationMs" | "params"> & { kind: string };

/** An idle ring passes the token this many times per token timeout (corosync.conf(5): hold). */
const TOKENS_HELD = 5;

/**
 * The time between a failure and its event, as parameters of the event. It follows from the timeouts and monitor intervals
 * at that time, so it is stored with the event: a later change of these settings must not change old outages.
 */
export function noticeOf({ kind, resource, durationMs, params }: Noticed, definition: Definition): Params {
  if (kind === "node-lost") {
    const timing = runningTiming(definition.timing, definition.nodes.length);
    const most = detectionMs(timing);
    return {
      unnoticedLeastMs: Math.round(most - timing.tokenMs / TOKENS_HELD),
      unnoticedMostMs: Math.round(most),
    };
  }
  if (kind !== "resource-failed" || params.task !== "monitor" || !resource) return {};
  // The resource failed after the previous check began, and before this one did.
  const least = durationMs ?? 0;
  return {
    unnoticedLeastMs: least,
    unnoticedMostMs: least + Math.round((monitorSecondsOf(definition, resource) ?? 0) * 1000),
  };
}

/** A pulse later than this after the event was sent after the node had started again. */
const SAME_LIFE_MS = 1500;

/** Adds what only the console knows when the events arrive. `heardAt`: when the agent of a node was last heard. */
export function withNotice(
  events: readonly AgentEvent[],
  definition: Definition,
  heardAt: (node: string) => number | null,
  offsetMs: number,
): AgentEvent[] {
  const groups = new Map(
    groupsOf(definition).flatMap(({ name, resources }) => resources.map((each) => [each.name, name])),
  );
  return events.map((event) => {
    const at = event.at - (event.clockOffsetMs ?? offsetMs);
    const heard = event.kind === "node-lost" || event.kind === "fenced" ? heardAt(event.node ?? "") : null;
    // A watchdog resets its node long before it counts as fenced, so a pulse does not show that the node still served.
    const isOfThen = heard !== null && !fencesByWatchdog(definition) && heard <= at + SAME_LIFE_MS;
    const group = groups.get(event.resource ?? "");
    const params = {
      ...event.params,
      ...(group !== undefined && { memberOf: group }),
      ...noticeOf(event, definition),
      ...(isOfThen ? { heardAt: Math.round(heard) } : {}),
    };
    return { ...event, params };
  });
}
