import { type GroupObject, groupsOf, objectsByName } from "@/compiler/editing/cluster-objects";
import { locationsOf } from "@/compiler/editing/locations";
import { makePause } from "@/compiler/editing/make-constraints";
import { withConfiguration } from "@/compiler/editing/with-configuration";
import type { Definition } from "@/protocol/definition";

/** An instance of a clone does not move, and must be able to start again on a paused node. A primary role moves. */
export const isMovable = ({ kind }: Pick<GroupObject, "kind">): boolean =>
  kind !== "clone" && kind !== "bundle";

const movableGroupsOf = (definition: Definition): string[] =>
  groupsOf(definition).flatMap((group) => (isMovable(group) && group.resources.length > 0 ? group.name : []));

/** The paused node no longer keeps these groups, and they cannot start there. */
export function withGroupsBanned(
  definition: Definition,
  node: string,
  groups: readonly string[],
): Definition {
  if (groups.length === 0) return definition;
  const nodes = definition.nodes.map((each) =>
    each.name === node && each.paused
      ? { ...each, paused: { keeps: each.paused.keeps.filter((group) => !groups.includes(group)) } }
      : each,
  );
  const bans = movableGroupsOf(definition).flatMap((group) => {
    const ban = makePause(group, node, objectsByName(definition).groups.get(group)?.kind === "promotable");
    return groups.includes(group) && !locationsOf(definition, group).some(({ id }) => id === ban.id)
      ? ban
      : [];
  });
  return withConfiguration({ ...definition, nodes }, ({ resources, constraints }) => ({
    resources,
    constraints: [...constraints, ...bans],
  }));
}

/** Bans new groups from paused nodes, whichever editor made them (L1). A deleted group does not pass on its place there (L8). */
export const withPausesFollowed = (before: Definition, after: Definition): Definition =>
  after.nodes.reduce((definition, { name, paused }) => {
    if (!paused) return definition;
    const known = [...movableGroupsOf(before), ...paused.keeps];
    const added = movableGroupsOf(after).filter((group) => !known.includes(group));
    const deleted = paused.keeps.filter((kept) => !groupsOf(after).some((group) => group.name === kept));
    return withGroupsBanned(definition, name, [...added, ...deleted]);
  }, after);
