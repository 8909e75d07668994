import { type GroupObject, groupsOf } from "@/compiler/editing/cluster-objects";
import { circleThrough } from "@/compiler/editing/dependency-path";
import { allowedNodesOf, groupRulesOf, runsOnOneNode, tiedGroups } from "@/compiler/editing/group-rules";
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
  const tiedTo = (group: string) => tiedGroups(definition, rules, group);
  return [
    ...groups.flatMap(({ name: group, preferredOwners, allowed }) =>
      preferredOwners
        .filter((node) => !allowed.includes(node))
        .map((node) => phrase("conflict.preferred-banned", { group, node })),
    ),
    ...groups.flatMap(({ name }) => {
      const tied = tiedTo(name);
      const members = groups.filter((each) => tied.has(each.name));
      // Once for each set of tied groups.
      return members.length > 1 && members[0]?.name === name
        ? tieConflicts(members, [...new Set([...tied.values()].flat())].join(", "))
        : [];
    }),
    ...rules
      .filter(({ kind, isMandatory }) => kind === "apart" && isMandatory)
      .flatMap((rule) => apartConflicts(rule, groups, tiedTo(rule.from.group))),
    ...circles(definition, rules),
  ];
}

type Placed = GroupObject & { allowed: string[] };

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
  groups: readonly Placed[],
  tied: ReadonlyMap<string, string[]>,
): Phrase[] {
  const both = groups.filter(({ name }) => name === from.group || name === to.group);
  if (!both.every(runsOnOneNode)) return [];
  const names = { one: from.object, other: to.object, rule };
  if (from.group === to.group) return [phrase("conflict.apart-in-group", { ...names, group: from.group })];
  const ties = tied.get(to.group);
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
  const found: string[][] = [];
  for (const { from } of orders) {
    const path = found.some((each) => each.includes(from.object))
      ? null
      : circleThrough(ordered, from.object);
    if (path) found.push(path);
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
