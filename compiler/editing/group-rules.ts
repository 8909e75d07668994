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

/**
 * The groups that must share a node with this one, itself included, each with the ids of the rules that tie it. Clones tie
 * nothing: two groups can run with different instances.
 */
export function tiedGroups(
  definition: Definition,
  rules: readonly GroupRule[],
  group: string,
): Map<string, string[]> {
  const single = new Set(
    groupsOf(definition)
      .filter(runsOnOneNode)
      .map(({ name }) => name),
  );
  const ties = rules.filter(
    ({ kind, isMandatory, from, to }) =>
      kind === "together" && isMandatory && single.has(from.group) && single.has(to.group),
  );
  const tied = new Map<string, string[]>([[group, []]]);
  for (const [name, path] of tied)
    for (const { id, from, to } of ties) {
      const other = from.group === name ? to.group : to.group === name ? from.group : name;
      if (!tied.has(other)) tied.set(other, [...path, id]);
    }
  return tied;
}
