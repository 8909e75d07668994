import { perObject } from "@/common/remember";
import { groupsOf, primitivesOf } from "@/compiler/editing/cluster-objects";
import { groupRulesOf } from "@/compiler/editing/group-rules";
import { locationsOf } from "@/compiler/editing/locations";
import { isSameNodeName } from "@/compiler/editing/node-names";
import { INFINITY, scoreNumber } from "@/compiler/score";
import { bans } from "@/compiler/why/bans";
import { concerns } from "@/compiler/why/location-findings";
import { holds } from "@/compiler/why/rule-words";
import type { Location } from "@/protocol/cib-model/constraints";
import { isNative } from "@/protocol/cib-model/native-part";
import type { ClusterState } from "@/protocol/console-state";
import type { Definition } from "@/protocol/definition";
import { groupBy } from "@/protocol/group-by";
import { phrase } from "@/protocol/phrase";
import { isInSubnet } from "@/protocol/subnet";
import { nodeRemedies } from "@/server/attention/node-remedies";
import type { Situation } from "@/server/attention/situation";
import { isOptIn, type Obstacle, standbysOf } from "@/server/clusters/standbys";
import { barred, type Doubt, unknown } from "@/server/verdict/doubt";

export type Group = ClusterState["groups"][string];

const mandatoryRules = perObject((definition: Definition) =>
  groupBy(
    groupRulesOf(definition).filter(({ isMandatory, from, to }) => isMandatory && from.group !== to.group),
    ({ from }) => from.group,
  ),
);

/** A group, all groups that it must run with, and those that it starts after if they would fail with it. */
export function requiredGroups(
  group: string,
  { cluster, definition }: Pick<Situation, "cluster" | "definition">,
): Group[] {
  const names = new Set([group]);
  const owners = cluster.groups[group]?.nodes ?? [];
  const failsToo = (name: string) => cluster.groups[name]?.nodes.every((node) => owners.includes(node));
  for (const name of names)
    for (const { kind, to } of mandatoryRules(definition).get(name) ?? [])
      if (kind === "together" || (kind === "order" && failsToo(to.group))) names.add(to.group);
  return [...names].flatMap((name) => cluster.groups[name] ?? []);
}

/** By node: why it could not run this group, or why clients could not reach the group there. */
export function standbyDoubts(group: Group, situation: Situation): (node: string) => Doubt[] {
  const { cluster, definition } = situation;
  const { name, addresses } = group;
  const { unable } = standbysOf({ ...group, nodes: [] }, cluster, definition);
  const networks = Object.values(cluster.networks).filter(
    ({ enabled, subnet }) => enabled && addresses.some((address) => isInSubnet(address, subnet)),
  );
  const apart = (mandatoryRules(definition).get(name) ?? []).filter((rule) => rule.kind === "apart");
  return (node) => [
    ...unable.filter((each) => each.node === node).map((each) => obstacleDoubt(each, situation)),
    ...(ruleDoubts(definition).get(name)?.get(node) ?? []),
    ...apart
      .filter(({ to }) => cluster.groups[to.group]?.nodes.includes(node))
      .map(({ id }) => barred(phrase("verdict.rule", { id, group: name, node }), showWhy(name))),
    ...networks.flatMap((network) => networkDoubts(node, network.name, situation)),
  ];
}

const showWhy = (name: string) => ({ remedy: { do: "show-why", name } }) as const;

const obstacleCodes = {
  paused: "verdict.paused",
  draining: "verdict.draining",
  down: "verdict.node-down",
  fencing: "verdict.node-down",
  maintenance: "verdict.maintenance",
  joining: "verdict.joining",
  "not-allowed": "verdict.not-allowed",
  unhealthy: "verdict.unhealthy",
} as const;

function obstacleDoubt({ node, why, resource = "" }: Obstacle, situation: Situation): Doubt {
  if (why === "unknown") return unknown(phrase("verdict.silent", { node }));
  if (why === "failed")
    return barred(phrase("verdict.failed", { node, resource }), { remedy: { do: "clean", resource, node } });
  const state = situation.cluster.nodes[node];
  const [remedy] = state && why !== "not-allowed" ? nodeRemedies(state, situation) : [];
  return barred(phrase(obstacleCodes[why], { node }), { remedy });
}

function networkDoubts(node: string, network: string, { cluster }: Situation): Doubt[] {
  const state = cluster.interfaces[`${node}/${network}`]?.state;
  const details = { remedy: { do: "show", kind: "network", name: network } } as const;
  if (state === "up") return [];
  // With `unreachable`, either end of the link may be at fault.
  return state === "failed" || state === "path-lost"
    ? [barred(phrase("verdict.network", { node, network }), details)]
    : [unknown(phrase("verdict.network-unknown", { node, network }), details)];
}

/** By group or resource: the tags and the template by which a rule can name it. */
const aliasesOf = perObject((definition: Definition) =>
  groupBy(
    [
      ...(definition.configuration.tags ?? []).flatMap((tag) =>
        isNative(tag) ? [] : tag.objects.map((id) => ({ id, alias: tag.id })),
      ),
      ...primitivesOf(definition).flatMap(({ id, template }) => (template ? { id, alias: template } : [])),
    ],
    ({ id }) => id,
  ),
);

/** Mandatory colocations that keep sets, tags or templates apart. Which pairs they separate is not worked out. */
const unreadColocations = perObject((definition: Definition) => {
  const read = new Set(groupRulesOf(definition).map(({ id }) => id));
  return (definition.configuration.constraints ?? []).flatMap((each) => {
    if (each.element !== "rsc_colocation" || scoreNumber(each.score) > -INFINITY || read.has(each.id))
      return [];
    const named = [
      each.resource,
      each.withResource,
      ...each.sets.flatMap((set) => (isNative(set) ? [] : set.resources)),
    ];
    return { id: each.id, objects: named.filter((id) => typeof id === "string") };
  });
});

/** By group and node: what the location rules say. */
const ruleDoubts = perObject(
  (definition: Definition) =>
    new Map(
      groupsOf(definition).map(({ name: group, resources }) => {
        const own = [group, ...resources.map(({ name }) => name)];
        const ids = new Set([
          ...own,
          ...own.flatMap(
            (id) =>
              aliasesOf(definition)
                .get(id)
                ?.map(({ alias }) => alias) ?? [],
          ),
        ]);
        const apart = unreadColocations(definition).find(({ objects }) => objects.some((id) => ids.has(id)));
        const locations = [
          ...[...ids].flatMap((id) => locationsOf(definition, id)),
          // These name a pattern or a set. The state has the facts behind our own.
          ...locationsOf(definition, undefined).filter(
            (each) => !each.id.startsWith("understudy-") && concerns(each, ids),
          ),
        ];
        const doubtsOn = (node: string): Doubt[] => {
          const about = ({ id }: { id: string }) => ({ id, group, node });
          const ban = locations.find((each) => bans(each, node, definition));
          if (ban) return [barred(phrase("verdict.rule", about(ban)), showWhy(group))];
          if (isOptIn(definition) && !locations.some((each) => mayAllow(each, node, definition)))
            return [barred(phrase("verdict.not-allowed", { node }), showWhy(group))];
          const open = locations.find((each) => isUndecided(each, node, definition)) ?? apart;
          return open ? [unknown(phrase("verdict.rule-unknown", about(open)), showWhy(group))] : [];
        };
        return [group, new Map(definition.nodes.map(({ name }) => [name, doubtsOn(name)]))];
      }),
    ),
);

const mayAllow = ({ node: named, score, rules }: Location, node: string, { configuration }: Definition) =>
  (isSameNodeName(named, node) && scoreNumber(score) >= 0) ||
  rules.some((rule) => isNative(rule) || holds(rule, node, configuration) !== false);

/** The rule depends on the date, or on an attribute that other tools set. The state has the facts behind our own attributes. */
const isUndecided = ({ rules }: Location, node: string, definition: Definition): boolean =>
  rules.some(
    (rule) =>
      isNative(rule) ||
      ((scoreNumber(rule.score) <= -INFINITY || isOptIn(definition)) &&
        holds(rule, node, definition.configuration) === null &&
        !rule.conditions.every(
          (each) => each.element === "expression" && OWN_ATTRIBUTE.test(each.attribute),
        )),
  );

const OWN_ATTRIBUTE = /^(understudy-|#uname$)/;
