import { perObject } from "@/common/remember";
import { withConfiguration } from "@/compiler/editing/with-configuration";
import { isNative } from "@/protocol/cib-model/native-part";
import type { Primitive } from "@/protocol/cib-model/primitives";
import type { Resource } from "@/protocol/cib-model/resources";
import type { Definition } from "@/protocol/definition";

type Known = Exclude<Resource, { element: "native" }>;
type Change = <R extends Known>(resource: R) => R;

const byId = perObject((resources: readonly Resource[]) => {
  const index = new Map<string, Known>();
  for (const resource of resources)
    deeply(resource, (each) => {
      index.set(each.id, each);
      return each;
    });
  return index;
});

/** A resource of any kind, wherever it stands; null where the id is unknown. */
export const findResource = ({ configuration: { resources } }: Definition, id: string): Known | null =>
  (resources && byId(resources).get(id)) ?? null;

/** The definition with every resource changed, also members of groups, clones and bundles. */
export const changeResources = (definition: Definition, change: Change): Definition =>
  withConfiguration(definition, ({ resources, constraints }) => ({
    constraints,
    resources: resources.map((resource) => deeply(resource, change)),
  }));

/** The definition with one resource changed, wherever it stands; unknown ids change nothing. */
export const changeResource = (definition: Definition, id: string, change: Change): Definition =>
  changeResources(definition, (each) => (each.id === id ? change(each) : each));

/** Like {@link changeResource}, for what only primitives have. */
export const changePrimitive = (
  definition: Definition,
  id: string,
  change: (primitive: Primitive) => Primitive,
): Definition =>
  changeResource(definition, id, (resource) =>
    resource.element === "primitive" ? (change(resource) as typeof resource) : resource,
  );

function deeply(resource: Resource, change: Change): Resource {
  if (isNative(resource)) return resource;
  const changed = change(resource);
  if (changed.element === "group")
    return {
      ...changed,
      members: changed.members.map((member) => (isNative(member) ? member : change(member))),
    };
  if (changed.element === "clone" && changed.member !== undefined)
    return { ...changed, member: deeply(changed.member, change) as typeof changed.member };
  if (changed.element === "bundle" && changed.primitive !== undefined)
    return { ...changed, primitive: deeply(changed.primitive, change) as typeof changed.primitive };
  return changed;
}
