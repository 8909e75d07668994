import { isFencingEnabled } from "@/compiler/editing/cluster-objects";
import { fencingOfNode } from "@/compiler/editing/fencing-of-node";
import { fencesByWatchdog } from "@/compiler/editing/watchdog-option";
import type { Danger } from "@/compiler/safety/danger";
import { isNative } from "@/protocol/cib-model/native-part";
import type { Resource } from "@/protocol/cib-model/resources";
import type { Definition } from "@/protocol/definition";
import { phrase } from "@/protocol/phrase";

/** Nodes that no device can fence although fencing is on. If such a node crashes, its groups stay down. */
export const unfenceableNodes = (definition: Definition): Danger[] =>
  nodesWithoutFencing(definition).map((node) => ({
    phrase: phrase("safety.node-unfenceable", { node }),
    key: unfenceableKey(node),
    at: { object: node, fields: { plugs: "fencing.node-without-plug" } },
  }));

export const unfenceableKey = (node: string) => `unfenceable ${node}`;

function nodesWithoutFencing(definition: Definition): string[] {
  if (!isFencingEnabled(definition) || isFencedOtherwise(definition)) return [];
  return definition.nodes
    .map(({ name }) => name)
    .filter((node) => {
      const { devices, levels } = fencingOfNode(definition, node);
      if (levels.length === 0) return devices.length === 0;
      return !levels.some((level) => level.every((device) => devices.includes(device)));
    });
}

/** By a device that is defined by a template or in native XML, whose nodes are not known, or by the nodes' watchdogs. */
function isFencedOtherwise(definition: Definition): boolean {
  if (fencesByWatchdog(definition)) return true;
  return (definition.configuration.resources ?? [])
    .flatMap((resource): readonly Resource[] => {
      if (resource.element === "group") return resource.members;
      return resource.element === "clone" && resource.member ? [resource.member] : [resource];
    })
    .some((part) =>
      isNative(part) ? /\bstonith\b/.test(part.xml) : part.element === "template" && part.class === "stonith",
    );
}
