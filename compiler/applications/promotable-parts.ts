import type { Claim } from "@/compiler/applications/claim";
import { type GroupObject, groupsOf } from "@/compiler/editing/cluster-objects";
import { relationsOf } from "@/compiler/editing/dependency-relations";
import { findResource } from "@/compiler/editing/find-resource";
import { valuesOf } from "@/compiler/editing/name-values";
import type { Definition } from "@/protocol/definition";

/** A group that must run where a promotable clone is promoted, with the constraints that say so. */
interface Follower {
  group: GroupObject;
  colocation: string;
  order: string | undefined;
}

/** In the order of their constraints. */
export function followersOf(definition: Definition, clone: string): Follower[] {
  const promoted = (role: string | undefined) => role === "Promoted" || role === "Master";
  const constraints = definition.configuration.constraints ?? [];
  const orders = relationsOf(definition).filter(
    ({ what, on, strength }) => what === "order" && on === clone && strength === "Mandatory",
  );
  return constraints.flatMap((each): Follower[] => {
    if (each.element !== "rsc_colocation" || each.withResource !== clone) return [];
    if (!promoted(each.withResourceRole) || (each.score ?? "INFINITY") !== "INFINITY") return [];
    const group = groupsOf(definition).find((candidate) => idsOf(candidate).includes(each.resource ?? ""));
    if (!group) return [];
    const order = orders.find(({ of }) => idsOf(group).includes(of))?.constraint ?? undefined;
    return [{ group, colocation: each.id, order }];
  });
}

const idsOf = ({ name, resources }: GroupObject) => [name, ...resources.map((each) => each.name)];

/** The clone, and the constraints that keep a group on its promoted instance. */
export const promotableParts = (
  clone: GroupObject,
  follower: Follower | undefined,
): Pick<Claim, "groups" | "essentials" | "notedUnder"> => ({
  groups: follower ? [follower.group.name, clone.name] : [clone.name],
  // Promotion scores name the resources, and DRBD's constraint the clone.
  notedUnder: idsOf(clone),
  essentials: {
    clone: clone.kind === "promotable" ? clone.name : undefined,
    group: follower?.group.name,
    colocation: follower?.colocation,
    order: follower?.order,
  },
});

/** The clone's options that keep two instances from writing: one primary, and notifications between the instances. */
export function writerOptions(definition: Definition, clone: string): Claim["essentials"] {
  const meta = {
    ...valuesOf(definition.configuration.resourceDefaults ?? []),
    ...valuesOf(findResource(definition, clone)?.metaAttributes ?? []),
  };
  const primaries = meta["promoted-max"] ?? meta["master-max"] ?? "1";
  return {
    "one-primary": primaries === "1" ? clone : undefined,
    notify: /^(true|yes|on|y|1)$/i.test(meta.notify ?? "") ? clone : undefined,
  };
}
