import { clusterOptionsOf, fenceDevicesOf } from "@/compiler/editing/cluster-objects";
import { fencingOfNode } from "@/compiler/editing/fencing-of-node";
import { secondsOf } from "@/compiler/editing/seconds-of";
import { watchdogWaitOf } from "@/compiler/editing/watchdog-option";
import type { Definition } from "@/protocol/definition";

const DEFAULT_SECONDS = 60;
/** `TIMEOUT_MULTIPLY_FACTOR` of Pacemaker's fencer. */
const FENCER_MARGIN = 1.2;

/** `stonith-timeout`, in seconds. */
export const fenceTimeoutOf = (definition: Definition): number =>
  secondsOf(clusterOptionsOf(definition)["stonith-timeout"]) ?? DEFAULT_SECONDS;

/** The fence devices' own timeouts, which replace `stonith-timeout`. */
export const deviceTimeoutsOf = (
  definition: Definition,
): { device: string; parameter: string; seconds: number }[] =>
  fenceDevicesOf(definition).flatMap(({ name: device, parameters }) =>
    ["pcmk_reboot_timeout", "pcmk_off_timeout"].flatMap((parameter) => {
      const seconds = secondsOf(parameters[parameter]);
      return seconds ? [{ device, parameter, seconds }] : [];
    }),
  );

/** How long Pacemaker waits for the fencing of a node before it reports a failure (`get_op_total_timeout`), without delays. */
export function fenceAttemptSeconds(definition: Definition, node: string, action: string): number {
  const { devices, levels } = fencingOfNode(definition, node);
  const tried = levels.length > 0 ? levels.flat().filter((name) => devices.includes(name)) : devices;
  // Several devices in one level are all switched off first.
  const sent = action === "reboot" && (levels[0]?.length ?? 0) > 1 ? "off" : action;
  const own = deviceTimeoutsOf(definition).filter(({ parameter }) => parameter === `pcmk_${sent}_timeout`);
  // Pacemaker 3.0.2 prefers this name.
  const usual = secondsOf(clusterOptionsOf(definition)["fencing-timeout"]) ?? fenceTimeoutOf(definition);
  const timeouts = tried.map((name) => own.find(({ device }) => device === name)?.seconds ?? usual);
  const watchdog = levels.length > 0 ? (watchdogWaitOf(definition) ?? 0) : 0;
  return Math.round(FENCER_MARGIN * (timeouts.reduce((sum, seconds) => sum + seconds, watchdog) || usual));
}
