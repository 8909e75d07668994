import { clusterOptionsOf, fenceDevicesOf } from "@/compiler/editing/cluster-objects";
import { secondsOf } from "@/compiler/editing/seconds-of";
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

/** How long Pacemaker waits for an action of these devices before it reports a failure (`get_op_total_timeout`), without delays. */
export function fenceAttemptSeconds(
  definition: Definition,
  devices: readonly string[],
  action: string,
): number {
  const own = deviceTimeoutsOf(definition).filter(({ parameter }) => parameter === `pcmk_${action}_timeout`);
  const usual = fenceTimeoutOf(definition);
  const timeouts = devices.map((name) => own.find(({ device }) => device === name)?.seconds ?? usual);
  return Math.round(FENCER_MARGIN * (timeouts.reduce((sum, seconds) => sum + seconds, 0) || usual));
}
