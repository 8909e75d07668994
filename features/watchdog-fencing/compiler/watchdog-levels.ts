import { fenceDevicesOf } from "@/compiler/editing/cluster-objects";
import { isSameNodeName } from "@/compiler/editing/node-names";
import { WATCHDOG_LEVEL_PREFIX } from "@/compiler/editing/watchdog-option";
import type { FencingLevel } from "@/protocol/cib-model/fencing-levels";
import { isNative } from "@/protocol/cib-model/native-part";
import type { Definition } from "@/protocol/definition";
import { canFence } from "@/protocol/fencing";

/** Pacemaker's built-in device. */
export const WATCHDOG_DEVICE = "watchdog";

/** Derives the levels again. Without levels, Pacemaker uses the watchdog only if no device exists, not when one fails. */
export function withWatchdogLevels(definition: Definition): Definition {
  const { fencingLevels: before = [], ...configuration } = definition.configuration;
  const chosen = before.filter((level) => isNative(level) || !level.id.startsWith(WATCHDOG_LEVEL_PREFIX));
  const levelsFor = ({ name: node }: { name: string }): FencingLevel[] => {
    const indexes = chosen.flatMap((level) =>
      !isNative(level) && isSameNodeName(level.target, node) ? level.index : [],
    );
    const devices = fenceDevicesOf(definition)
      .filter(({ plugs }) => canFence(plugs, node))
      .map(({ name }) => name);
    if (devices.length === 0 && indexes.length === 0) return [];
    return [...(indexes.length > 0 ? [] : devices), WATCHDOG_DEVICE].map((device, place) => {
      const index = Math.max(0, ...indexes) + place + 1;
      return { id: `${WATCHDOG_LEVEL_PREFIX}${node}.${index}`, target: node, index, devices: [device] };
    });
  };
  const fencingLevels = [
    ...chosen,
    ...(definition.watchdogFencing ? definition.nodes.flatMap(levelsFor) : []),
  ];
  if (fencingLevels.length === 0 && before.length === 0) return definition;
  return { ...definition, configuration: { ...configuration, fencingLevels } };
}
