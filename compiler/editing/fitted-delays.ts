import { fencePrimitivesOf } from "@/compiler/editing/cluster-objects";
import { checkDelay, delayOf } from "@/compiler/editing/fence-delay";
import type { Definition } from "@/protocol/definition";
import type { FenceDelay, FenceTest } from "@/protocol/fencing";
import {
  delayOfMilliseconds,
  HEAD_START_SECONDS,
  headStartNeededMs,
  isFastDevice,
} from "@/protocol/head-start";

interface FittedDelay {
  type: "set-fence-delay";
  device: string;
  delay: FenceDelay;
}

/**
 * Edits that fit delays in whole seconds to the devices' tests. A slow device gets a longer delay. A fast one gets its delay in
 * milliseconds, which a node without power does not wait for. No delay gets shorter: a test does not time the switching itself.
 */
export const fittedDelays = (
  definition: Definition,
  tests: Readonly<Record<string, Pick<FenceTest, "answers"> | undefined>>,
): FittedDelay[] =>
  fencePrimitivesOf(definition).flatMap((primitive): FittedDelay[] => {
    const [standing, test] = [delayOf(primitive), tests[primitive.id]];
    const neededMs = test && headStartNeededMs(test);
    if (!standing || standing.milliseconds !== undefined || !neededMs) return [];
    const { node, seconds } = standing;
    const edit = (delay: FenceDelay): FittedDelay[] => [
      { type: "set-fence-delay", device: primitive.id, delay },
    ];
    if (neededMs > seconds * 1000) return edit({ node, seconds: Math.ceil(neededMs / 1000) });
    // Another delay is the administrator's choice, or one that the device needs.
    if (!isFastDevice(neededMs) || seconds !== HEAD_START_SECONDS) return [];
    const exact = delayOfMilliseconds(node, seconds * 1000);
    const faults: string[] = [];
    checkDelay(definition, primitive, exact, (field) => void faults.push(field));
    return faults.length === 0 ? edit(exact) : [];
  });
