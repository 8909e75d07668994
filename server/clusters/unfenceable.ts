import { fencesByWatchdog } from "@/compiler/editing/watchdog-option";
import type { ClusterState } from "@/protocol/console-state";
import type { Definition } from "@/protocol/definition";
import { canFence } from "@/protocol/fencing";

/**
 * Nodes that no working fence device can switch off. If such a node crashes, its groups stay down until a person confirms that
 * it is off. Empty while fencing is off or unknown. A watchdog counts unless `watchdog` reports that it would not reset its node.
 */
export function unfenceable(
  definition: Definition,
  enabled: boolean | null,
  devices: ClusterState["fencing"]["devices"],
  watchdog?: ClusterState["fencing"]["watchdog"],
): string[] {
  if (enabled !== true) return [];
  const working = Object.values(devices).filter(({ state }) => state === "online" || state === "unmanaged");
  return definition.nodes
    .map(({ name }) => name)
    .filter((node) => !fencesByWatchdog(definition) || watchdog?.without.includes(node))
    .filter((node) => !working.some(({ plugs }) => canFence(plugs, node)));
}
