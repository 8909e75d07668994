import { findResource } from "@/compiler/editing/find-resource";
import { policyOf } from "@/compiler/editing/resource-policy";
import type { Definition } from "@/protocol/definition";

/** The longest wait that an agent accepts. */
const WAIT_SECONDS_MAX = 600;

/** How long to wait for these resources to start: `usual`, unless the cluster gives one of them longer. */
export function startSeconds(definition: Definition, resources: readonly string[], usual: number): number {
  const timeouts = resources.map((name) => {
    const resource = findResource(definition, name);
    return (resource?.element === "primitive" && policyOf(definition, resource).pendingTimeoutSeconds) || 0;
  });
  return Math.min(WAIT_SECONDS_MAX, Math.ceil(Math.max(usual, ...timeouts)));
}
