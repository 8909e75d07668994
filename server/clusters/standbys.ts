import { perObject } from "@/common/remember";
import { clusterOptionsOf, type GroupObject, groupsOf } from "@/compiler/editing/cluster-objects";
import { possibleOwnersOf } from "@/compiler/editing/possible-owners";
import { findSubject, metaOf } from "@/compiler/why/subject";
import type { ClusterState, NodeState } from "@/protocol/console-state";
import type { Definition } from "@/protocol/definition";

const INFINITY = 1_000_000;

/** Why a node cannot take a group over: the node's own state, the group's rules, or that it failed there. */
export interface Obstacle {
  node: string;
  why: Exclude<NodeState["state"], "up"> | "not-allowed" | "failed" | "unhealthy";
  /** The resource that failed there. */
  resource?: string;
}
interface Standbys {
  /** Nodes that would take the group over. */
  able: string[];
  unable: Obstacle[];
}
type Parts = Pick<ClusterState, "nodes" | "resources">;
type Placed = Pick<ClusterState["groups"][string], "name" | "nodes" | "resources">;

/** Which other nodes can take a group over now. */
export function standbysOf(group: Placed, { nodes, resources }: Parts, definition: Definition): Standbys {
  const rules = rulesOf(definition).get(group.name);
  const found: Standbys = { able: [], unable: [] };
  for (const { name: node, state, health } of Object.values(nodes)) {
    if (group.nodes.includes(node)) continue;
    if (rules && !rules.possible.has(node)) {
      found.unable.push({ node, why: "not-allowed" });
      continue;
    }
    if (state !== "up") {
      found.unable.push({ node, why: state });
      continue;
    }
    if (health === "red" || (health === "yellow" && needsGreen(definition))) {
      found.unable.push({ node, why: "unhealthy" });
      continue;
    }
    const resource = group.resources.find((name) =>
      resources[name]?.failCounts.some(
        (each) => each.node === node && each.count >= (rules?.thresholds.get(name) ?? INFINITY),
      ),
    );
    if (resource === undefined) found.able.push(node);
    else found.unable.push({ node, why: "failed", resource });
  }
  return found;
}

interface Rules {
  possible: Set<string>;
  /** Resource → number of failures at which it leaves a node. */
  thresholds: Map<string, number>;
}

/** Cache: rules are needed several times a second, and definitions seldom change. */
const rulesOf = perObject(
  (definition: Definition) => new Map(groupsOf(definition).map((group) => readRules(definition, group))),
);

function readRules(definition: Definition, { name, resources }: GroupObject): [string, Rules] {
  const ids = [name, ...resources.map((each) => each.name)];
  const thresholds = resources.map((each): [string, number] => {
    const subject = findSubject(definition.configuration, each.name);
    const said = subject && Number(metaOf(definition.configuration, subject, "migration-threshold") ?? "");
    return [each.name, said && Number.isInteger(said) && said > 0 ? said : INFINITY];
  });
  const possible = ids.map((id) => new Set(possibleOwnersOf(definition, id)));
  const all = definition.nodes.map((node) => node.name);
  return [
    name,
    {
      possible: new Set(all.filter((node) => possible.every((owners) => owners.has(node)))),
      thresholds: new Map(thresholds),
    },
  ];
}

/** With this strategy, a yellow node may run nothing either. */
const needsGreen = (definition: Definition): boolean =>
  clusterOptionsOf(definition)["node-health-strategy"]?.toLowerCase() === "only-green";

/** Opt-in cluster: groups run only on nodes that a rule allows, which `standbysOf` does not evaluate. */
export const isOptIn = (definition: Definition): boolean =>
  /^(false|no|off|n|0)$/i.test(clusterOptionsOf(definition)["symmetric-cluster"] ?? "true");
