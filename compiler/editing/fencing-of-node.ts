import { fenceDevicesOf } from "@/compiler/editing/cluster-objects";
import { findResource } from "@/compiler/editing/find-resource";
import { valuesOf } from "@/compiler/editing/name-values";
import { isSameNodeName } from "@/compiler/editing/node-names";
import { isNative } from "@/protocol/cib-model/native-part";
import type { Definition } from "@/protocol/definition";
import { canFence } from "@/protocol/fencing";

/** The enabled devices that can fence a node, and its levels in their order. With levels, Pacemaker uses no other devices. */
export function fencingOfNode(
  definition: Definition,
  node: string,
): { devices: string[]; levels: string[][] } {
  const devices = fenceDevicesOf(definition)
    .filter(({ plugs }) => canFence(plugs, node))
    .map(({ name }) => name)
    .filter((name) => !isSwitchedOff(definition, name));
  const levels = (definition.configuration.fencingLevels ?? [])
    .flatMap((level) => (isNative(level) || !isSameNodeName(level.target, node) ? [] : [level]))
    .sort((a, b) => a.index - b.index);
  return { devices, levels: levels.map((level) => level.devices) };
}

const isSwitchedOff = (definition: Definition, device: string): boolean => {
  const found = findResource(definition, device);
  return found !== null && valuesOf(found.metaAttributes ?? [])["target-role"]?.toLowerCase() === "stopped";
};
