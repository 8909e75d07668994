import { perObject } from "@/common/remember";
import { type GroupObject, groupsOf } from "@/compiler/editing/cluster-objects";
import { relationsOf } from "@/compiler/editing/dependency-relations";
import { possibleOwnersOf } from "@/compiler/editing/possible-owners";
import { INFINITY, scoreNumber } from "@/compiler/score";
import type { Definition } from "@/protocol/definition";
import type { GroupRule } from "@/protocol/dependencies";

/** Order and colocation rules, each with the groups of its two objects. */
export function groupRulesOf(definition: Definition): GroupRule[] {
  const groups = new Map(
    groupsOf(definition).flatMap(({ name, resources }) =>
      [name, ...resources.map((each) => each.name)].map((id) => [id, name] as const),
    ),
  );
  const rule = (
    kind: GroupRule["kind"],
    id: string,
    of: string,
    on: string,
    isMandatory: boolean,
  ): GroupRule[] => {
    const [from, to] = [groups.get(of), groups.get(on)];
    return from && to
      ? [{ id, kind, isMandatory, from: { group: from, object: of }, to: { group: to, object: on } }]
      : [];
  };
  const attracting = relationsOf(definition).flatMap(({ what, constraint, of, on, strength }) =>
    what === "noted"
      ? []
      : rule(
          what,
          constraint ?? "",
          of,
          on,
          /Mandatory|INFINITY/.test(strength) || Number(strength) >= INFINITY,
        ),
  );
  const apart = (definition.configuration.constraints ?? []).flatMap((each) => {
    if (each.element !== "rsc_colocation" || scoreNumber(each.score) >= 0) return [];
    return rule(
      "apart",
      each.id,
      each.resource ?? "",
      each.withResource ?? "",
      scoreNumber(each.score) <= -INFINITY,
    );
  });
  return [...attracting, ...apart];
}

/** Nodes from which neither the group nor one of its members is banned. */
export const allowedNodesOf = (definition: Definition, { name, resources }: GroupObject): string[] =>
  resources.reduce(
    (nodes, member) => possibleOwnersOf(definition, member.name).filter((node) => nodes.includes(node)),
    possibleOwnersOf(definition, name),
  );

export const runsOnOneNode = ({ kind }: GroupObject): boolean => kind === "group" || kind === "single";

/** A rule that keeps a group on the node of another. */
type Tie = { rule: string; other: string };

/** By group, in both directions. Clones tie nothing: two groups can run with different instances. */
const tiesOf = perObject((definition: Definition) => {
  const single = groupsOf(definition).filter(runsOnOneNode);
  const ties = new Map(single.map(({ name }): [string, Tie[]] => [name, []]));
  for (const { id: rule, kind, isMandatory, from, to } of groupRulesOf(definition)) {
    if (kind !== "together" || !isMandatory || !ties.has(from.group) || !ties.has(to.group)) continue;
    ties.get(from.group)?.push({ rule, other: to.group });
    ties.get(to.group)?.push({ rule, other: from.group });
  }
  return ties;
});

/** The groups that must share a node with this one, itself included, each with the tie that leads back towards it. */
export function tiedGroups(definition: Definition, group: string): Map<string, Tie | null> {
  const ties = tiesOf(definition);
  const tied = new Map<string, Tie | null>([[group, null]]);
  for (const name of tied.keys())
    for (const { rule, other } of ties.get(name) ?? [])
      if (!tied.has(other)) tied.set(other, { rule, other: name });
  return tied;
}

/** The ids of the rules that keep two groups on one node; null: they can run apart. */
export function tyingRules(definition: Definition, one: string, other: string): string[] | null {
  const tied = tiedGroups(definition, one);
  if (!tied.has(other)) return null;
  const rules: string[] = [];
  for (let tie = tied.get(other); tie; tie = tied.get(tie.other)) rules.push(tie.rule);
  return rules.reverse();
}
