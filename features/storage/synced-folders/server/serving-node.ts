import { isDeepStrictEqual } from "node:util";
import { groupsOf } from "@/compiler/editing/cluster-objects";
import { failbackOf } from "@/compiler/editing/failback";
import { withoutNamed } from "@/compiler/editing/without-references";
import { isProbeOrder } from "@/features/storage/synced-folders/compiler/probe-order";
import type { ClusterState } from "@/protocol/console-state";
import type { Definition } from "@/protocol/definition";

interface Change {
  before: Definition;
  after: Definition;
}

/** The node that now runs the first resource of a group of `after`. */
export function servingNodeOf(group: string, after: Definition, state: ClusterState | null): string | null {
  const [first] = groupsOf(after).find(({ name }) => name === group)?.resources ?? [];
  const resource = first && state?.resources[first.name];
  return resource?.state === "online" ? resource.owner : null;
}

/** Whether the node that serves now stays the source. An import takes a group with a new name offline, and other rules can move it. */
export const staysOnItsNode = (
  group: string,
  { before, after }: Change,
  state: ClusterState | null,
): boolean =>
  servingNodeOf(group, after, state) !== null &&
  isDeepStrictEqual(rulesOf(group, before), rulesOf(group, after));

function rulesOf(group: string, definition: Definition) {
  const { online, resources = [] } = groupsOf(definition).find(({ name }) => name === group) ?? {};
  const ids = [group, ...resources.map(({ name }) => name)];
  const { constraints = [] } = definition.configuration;
  return {
    online,
    failback: failbackOf(definition, group),
    constraints: new Set(
      constraints.filter(
        (each) => !isProbeOrder(each) && !isDeepStrictEqual(withoutNamed(each, ids), [each]),
      ),
    ),
  };
}
