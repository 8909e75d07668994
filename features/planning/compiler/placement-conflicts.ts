import { type GroupObject, groupsOf } from "@/compiler/editing/cluster-objects";
import { circleCandidates, circleThrough } from "@/compiler/editing/dependency-path";
import {
  allowedNodesOf,
  groupRulesOf,
  runsOnOneNode,
  tiedGroups,
  tyingRules,
} from "@/compiler/editing/group-rules";
import { withConfiguration } from "@/compiler/editing/with-configuration";
import type { Definition } from "@/protocol/definition";
import type { GroupRule } from "@/protocol/dependencies";
import { phrase } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";

/** Location, colocation and order rules that cannot all be followed. */
export function placementConflicts(definition: Definition): Phrase[] {
  const rules = groupRulesOf(definition);
  const groups = groupsOf(definition).map((group) => ({
    ...group,
    allowed: allowedNodesOf(definition, group),
  }));
  const byName = new Map(groups.map((group) => [group.name, group]));
  const sets = tiedSets(definition, groups);
  return [
    ...groups.flatMap(({ name: group, preferredOwners, allowed }) =>
      preferredOwners
        .filter((node) => !allowed.includes(node))
        .map((node) => phrase("conflict.preferred-banned", { group, node })),
    ),
    ...[...new Set(sets.values())].flatMap(({ members, ties }) =>
      members.length > 1 ? tieConflicts(members, ties.join(", ")) : [],
    ),
    ...rules
      .filter(({ kind, isMandatory }) => kind === "apart" && isMandatory)
      .flatMap((rule) => {
        const [one, other] = [rule.from.group, rule.to.group];
        const both = [one, other].flatMap((name) => byName.get(name) ?? []);
        const isTied = sets.get(one) === sets.get(other);
        return apartConflicts(rule, both, isTied ? tyingRules(definition, one, other) : null);
      }),
    ...circles(definition, rules),
  ];
}

type Placed = GroupObject & { allowed: string[] };

/** By group: the set of groups that share its node, with the ids of the rules that tie them. */
function tiedSets(definition: Definition, groups: readonly Placed[]) {
  const sets = new Map<string, { members: Placed[]; ties: string[] }>();
  for (const group of groups) {
    if (!sets.has(group.name)) {
      const tied = tiedGroups(definition, group.name);
      const set = { members: [], ties: [...new Set([...tied.values()].flatMap((tie) => tie?.rule ?? []))] };
      for (const name of tied.keys()) sets.set(name, set);
    }
    sets.get(group.name)?.members.push(group);
  }
  return sets;
}

function tieConflicts(members: readonly Placed[], rules: string): Phrase[] {
  const groups = members.map(({ name }) => name).join(", ");
  const common = members
    .map(({ allowed }) => allowed)
    .reduce((all, own) => all.filter((node) => own.includes(node)));
  if (common.length === 0) return [phrase("conflict.no-common-owner", { groups, rules })];
  const homes = [...new Set(members.flatMap(({ preferredOwners }) => preferredOwners.slice(0, 1)))];
  if (homes.length > 1)
    return [phrase("conflict.different-homes", { groups, rules, nodes: homes.join(", ") })];
  return homes
    .filter((node) => !common.includes(node))
    .map((node) => phrase("conflict.home-not-common", { groups, rules, node }));
}

function apartConflicts(
  { id: rule, from, to }: GroupRule,
  both: readonly Placed[],
  ties: readonly string[] | null,
): Phrase[] {
  if (!both.every(runsOnOneNode)) return [];
  const names = { one: from.object, other: to.object, rule };
  if (from.group === to.group) return [phrase("conflict.apart-in-group", { ...names, group: from.group })];
  if (ties) return [phrase("conflict.together-and-apart", { ...names, rules: ties.join(", ") })];
  const [node, second] = new Set(both.flatMap(({ allowed }) => allowed));
  return node && !second ? [phrase("conflict.apart-on-one-node", { ...names, node })] : [];
}

function circles(definition: Definition, rules: readonly GroupRule[]): Phrase[] {
  const orders = rules.filter(({ kind }) => kind === "order");
  // Only orders count: two groups that each run with the other can start.
  const ordered = withConfiguration(definition, ({ resources, constraints }) => ({
    resources,
    constraints: constraints.filter(({ element }) => element === "rsc_order"),
  }));
  const candidates = circleCandidates(ordered);
  const found: string[][] = [];
  for (const { from } of orders) {
    const path = candidates.delete(from.object) ? circleThrough(ordered, from.object) : null;
    if (path) found.push(path);
    for (const id of path ?? []) candidates.delete(id);
  }
  return found.map((path) =>
    phrase("conflict.circle", {
      path: path.join(" → "),
      rules: orders
        .filter(({ from, to }) => path.includes(from.object) && path.includes(to.object))
        .map(({ id }) => id)
        .join(", "),
    }),
  );
}
