import { fencesByWatchdog } from "@/compiler/editing/watchdog-option";
import type { ClusterState } from "@/protocol/console-state";
import type { Definition } from "@/protocol/definition";
import { canFence } from "@/protocol/fencing";

type Fencing = ClusterState["fencing"];

/**
 * Nodes that no working fence device can switch off. If such a node crashes, its groups stay down until a person confirms that
 * it is off. Empty while fencing is off or unknown.
 */
export function unfenceable(
  definition: Definition,
  enabled: boolean | null,
  devices: Fencing["devices"],
  watchdog?: Fencing["watchdog"],
): string[] {
  const working = Object.values(devices).filter(({ state }) => state === "online" || state === "unmanaged");
  return enabled === true ? nodesNotCovered(definition, working, watchdog) : [];
}

/** Nodes that none of these devices has a plug for. A watchdog counts unless `watchdog` reports that it would not reset its node. */
export const nodesNotCovered = (
  definition: Definition,
  devices: readonly Fencing["devices"][string][],
  watchdog?: Fencing["watchdog"],
): string[] =>
  definition.nodes
    .map(({ name }) => name)
    .filter((node) => !fencesByWatchdog(definition) || watchdog?.without.includes(node))
    .filter((node) => !devices.some(({ plugs }) => canFence(plugs, node)));
