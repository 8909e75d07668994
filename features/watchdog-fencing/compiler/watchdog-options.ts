import { timingOf } from "@/compiler/corosync-conf/timing-values";
import { fenceDevicesOf } from "@/compiler/editing/cluster-objects";
import { deviceTimeoutsOf, fenceTimeoutOf } from "@/compiler/editing/fence-timeouts";
import { watchdogTimeouts } from "@/features/watchdog-fencing/timeouts";
import type { Definition } from "@/protocol/definition";
import { runningTiming } from "@/protocol/timing";

export const timeoutsOf = (definition: Definition) =>
  watchdogTimeouts(runningTiming(timingOf(definition), definition.nodes.length));

/** Before Pacemaker 2.1.6, a device that hangs leaves only a fifth of its timeout for the watchdog. */
export const leastDeviceSeconds = (definition: Definition): number => 6 * timeoutsOf(definition).waitSeconds;

/** The cluster options that watchdog fencing needs. */
export function watchdogOptions(definition: Definition): Record<string, string> {
  const { waitSeconds, fencedSeconds } = timeoutsOf(definition);
  const fenceSeconds = Math.max(
    fenceTimeoutOf(definition),
    Math.ceil(1.2 * fencedSeconds),
    fenceDevicesOf(definition).length > 0 ? leastDeviceSeconds(definition) : 0,
    // The fencer turns to a lost node's watchdog only within 1.2 times this option (`query_timer`).
    ...deviceTimeoutsOf(definition).map(({ seconds }) => seconds),
  );
  return {
    "stonith-watchdog-timeout": `${waitSeconds}s`,
    "stonith-timeout": `${fenceSeconds}s`,
    // With `stop`, a node that regains quorum before its reset would live on, and still count as fenced.
    "no-quorum-policy": "suicide",
    "fence-reaction": "panic",
    // Pacemaker sets it only at an election, and each change replaces all options. Without it, nothing starts without a device.
    "have-watchdog": "true",
  };
}

export const optionsWithoutWatchdog = {
  "stonith-watchdog-timeout": null,
  "fencing-watchdog-timeout": null,
  "no-quorum-policy": "stop",
  "fence-reaction": null,
  "have-watchdog": null,
};
