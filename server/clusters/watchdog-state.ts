import { watchdogWaitOf } from "@/compiler/editing/watchdog-option";
import type { Definition } from "@/protocol/definition";
import type { WatchdogState } from "@/protocol/watchdog";
import type { Evidence, NodeEvidence } from "@/server/clusters/evidence";

/** Whether SBD really holds each node's watchdog. undefined: the cluster does not count on watchdogs. */
export function watchdogState(
  definition: Definition,
  { nodes }: Pick<Evidence, "nodes">,
): WatchdogState | undefined {
  const seconds = watchdogWaitOf(definition);
  if (seconds === 0) return undefined;
  const those = (answer: boolean | null) =>
    nodes.filter((node) => resetsWithin(seconds, node) === answer).map((node) => node.definition.name);
  const untested = nodes
    .filter(({ host }) => host?.sbd?.isWatchdogTested === false)
    .map((node) => node.definition.name);
  return { seconds, without: those(false), unknown: those(null), ...(untested.length > 0 && { untested }) };
}

function resetsWithin(seconds: number | null, { host, view }: NodeEvidence): boolean | null {
  // After a start, the view may arrive before the server's report.
  if (view?.engine !== "running" || !host?.services.pacemaker.active || host.sbd === undefined) return null;
  if (!host.sbd?.active || host.sbd.watchdogSeconds === null) return false;
  if (host.sbd.watchdogSeconds === undefined) return null;
  // pcs accepts any longer time, so SBD of other tools is held only to that.
  return seconds === null || (host.sbd.ours ? 2 : 1) * host.sbd.watchdogSeconds < seconds;
}
