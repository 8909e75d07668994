import { fenceDevicesOf } from "@/compiler/editing/cluster-objects";
import { unwrapped, wrappedDelay, wrappedFor } from "@/compiler/editing/delay-wrapper";
import { hasOwnHeadStart } from "@/compiler/editing/make-fence-device";
import { valuesOf, withValue } from "@/compiler/editing/name-values";
import { secondsOf } from "@/compiler/editing/seconds-of";
import type { Report } from "@/compiler/field-problems";
import type { Primitive } from "@/protocol/cib-model/primitives";
import type { Definition } from "@/protocol/definition";
import type { FenceDelay } from "@/protocol/fencing";
import { canFence } from "@/protocol/fencing";
import { isExternalFenceType } from "@/protocol/names";

export const DELAY_PARAMETER = "pcmk_delay_base";

/** null also for a delay that was not written as we do it, `alpha:2s`. */
export function delayOf(device: Primitive): FenceDelay | null {
  const found = /^([^:;\s]+):(\d+\s*\w*)$/.exec(valuesOf(device.instanceAttributes)[DELAY_PARAMETER] ?? "");
  const seconds = secondsOf(found?.[2]);
  const whole = found?.[1] && seconds && Number.isInteger(seconds) ? { node: found[1], seconds } : null;
  return wrappedDelay(device) ?? whole;
}

/** The value of Pacemaker's parameter; null: there is no delay, or the wrapper has it. */
export const delayText = (delay: FenceDelay | null): string | null =>
  delay && delay.milliseconds === undefined ? `${delay.node}:${delay.seconds}s` : null;

export function withDelay(device: Primitive, delay: FenceDelay | null): Primitive {
  const plain = unwrapped(device);
  const id = `${device.id}.attributes`;
  const instanceAttributes = withValue(plain.instanceAttributes, id, DELAY_PARAMETER, delayText(delay));
  return wrappedFor(delay, { ...plain, instanceAttributes });
}

export function checkDelay(
  definition: Definition,
  device: Primitive,
  delay: FenceDelay | null,
  report: Report,
) {
  const { type = "", plugs = {} } = fenceDevicesOf(definition).find(({ name }) => name === device.id) ?? {};
  const isForeign = delayOf(device) === null && DELAY_PARAMETER in valuesOf(device.instanceAttributes);
  if (delay && !definition.nodes.some(({ name }) => name === delay.node))
    report("delay.node", "node.unknown");
  else if (delay && !canFence(plugs, delay.node)) report("delay.node", "fencing.delay-without-plug");
  else if (isForeign) report("delay", "fencing.own-delay");
  else checkMilliseconds(delay, { type, plugs }, device, report);
}

/** The wrapper hides the agent's metadata from Pacemaker, which needs it for unfencing and to find a device's nodes. */
export function checkMilliseconds(
  delay: FenceDelay | null,
  { type, plugs }: { type: string; plugs: Record<string, string> },
  standing: Primitive | undefined,
  report: Report,
): void {
  if (delay?.milliseconds === undefined) return;
  const isSpecial =
    isExternalFenceType(type) ||
    hasOwnHeadStart(type) ||
    /^fence_(scsi|mpath)$/.test(type) ||
    Object.keys(plugs).length === 0 ||
    standing?.template !== undefined ||
    "provides" in valuesOf(standing?.metaAttributes ?? []);
  if (isSpecial) report("delay.milliseconds", "fencing.whole-seconds-only");
  else if (Math.ceil(delay.milliseconds / 1000) !== delay.seconds)
    report("delay.seconds", "fencing.seconds-differ");
}
