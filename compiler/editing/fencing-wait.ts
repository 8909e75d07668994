import { type GroupObject, objectsByName } from "@/compiler/editing/cluster-objects";
import { changeResource, changeResources, findResource } from "@/compiler/editing/find-resource";
import { valuesOf, withValue } from "@/compiler/editing/name-values";
import { possibleValues } from "@/compiler/editing/possible-values";
import { isNative } from "@/protocol/cib-model/native-part";
import type { Definition } from "@/protocol/definition";

/** Pacemaker's meta attribute for what a start waits for. */
const REQUIRES = "requires";
const skipsFencing = (value = ""): boolean => /^(quorum|nothing)$/i.test(value);
const needsFencing = (value = ""): boolean => /^(un)?fencing$/i.test(value);

/** The resources of a group that may start on another node before their lost node is fenced. */
export function resourcesNotWaiting(definition: Definition, group: GroupObject): string[] {
  const metaOf = (id = "") => findResource(definition, id)?.metaAttributes ?? [];
  const inherited = [
    ...parentsOf(definition, group.name).map(metaOf),
    definition.configuration.resourceDefaults ?? [],
  ];
  return group.resources
    .map(({ name }) => name)
    .filter((name) => {
      const own = findResource(definition, name);
      const template = own?.element === "primitive" ? own.template : undefined;
      for (const sets of [[...metaOf(template), ...metaOf(name)], ...inherited]) {
        if (possibleValues(definition, sets, REQUIRES).some(skipsFencing)) return true;
        if (needsFencing(valuesOf(sets)[REQUIRES])) return false;
      }
      return false;
    });
}

/** The nearest first: a clone may contain a group. */
function parentsOf(definition: Definition, group: string): string[] {
  const top = findResource(definition, group);
  return top?.element === "clone" && top.member && !isNative(top.member) ? [top.member.id, group] : [group];
}

/** Says it once, for the whole group. A resource that requires fencing by its own attribute keeps waiting. */
export function withFencingWait(definition: Definition, name: string, waits: boolean): Definition {
  const group = objectsByName(definition).groups.get(name);
  if (!group) return definition;
  const parts = [...parentsOf(definition, name), ...group.resources.map((resource) => resource.name)];
  const cleared = changeResources(definition, (each) =>
    parts.includes(each.id) && skipsFencing(valuesOf(each.metaAttributes)[REQUIRES])
      ? { ...each, metaAttributes: withValue(each.metaAttributes, `${each.id}.meta`, REQUIRES, null) }
      : each,
  );
  // Pacemaker's default also includes unfencing, where a device needs it.
  if (waits && resourcesNotWaiting(cleared, group).length === 0) return cleared;
  return changeResource(cleared, name, (each) => ({
    ...each,
    metaAttributes: withValue(each.metaAttributes, `${name}.meta`, REQUIRES, waits ? "fencing" : "quorum"),
  }));
}
