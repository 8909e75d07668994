import { checkGroup } from "@/compiler/editing/check-group";
import { withGroup } from "@/compiler/editing/edit-groups";
import { makeGroup } from "@/compiler/editing/make-group";
import { requireFreeName } from "@/compiler/editing/rename";
import { withConfiguration } from "@/compiler/editing/with-configuration";
import { atField, inPart, problemsOf, requireNone } from "@/compiler/field-problems";
import { MEMBERS_SUFFIX } from "@/features/application-templates/compiler/template-claims";
import { withApplication } from "@/features/application-templates/server/add-application";
import { constraintSchema } from "@/protocol/cib-model/constraints";
import { resourceSchema } from "@/protocol/cib-model/resources";
import { type Definition, type GroupDefinition, groupDefinitionSchema } from "@/protocol/definition";
import type { RequestOf } from "@/protocol/operation";
import { problemError } from "@/protocol/phrase";
import { requireGroup } from "@/server/operations/steps/member-steps";

type Request = Pick<RequestOf<"application.create">, "groups" | "joins" | "servers">;

/** Pure. @throws ProblemError `group.unknown` | `definition.invalid` | `name.in-use`, with the fields */
export function withGroups(before: Definition, { groups, joins, servers }: Request): Definition {
  if (joins) atField("joins.group", "group.unknown", () => requireGroup(before, joins.group));
  const joined = joins ? inPart("joins", () => withApplication(before, joins)) : before;
  const served = servers ? inPart("servers", () => withServers(joined, servers)) : joined;
  return groups.reduce((definition, group, i) => {
    const made = withGroup(
      definition,
      inPart(`groups.${i}`, () => checked(definition, group)),
    );
    return servers ? runningWith(made, group.name, servers.name) : made;
  }, served);
}

function checked(
  definition: Definition,
  given: Pick<GroupDefinition, "name" | "resources">,
): GroupDefinition {
  const group = groupDefinitionSchema.parse(given);
  const names = [group.name, ...group.resources.map(({ name }) => name)];
  requireFreeName(definition, group.name);
  requireNone(
    problemsOf((report) => {
      checkGroup(
        group,
        definition.nodes.map(({ name }) => name),
        report,
      );
      for (const [i, { name }] of group.resources.entries()) {
        inPart(`resources.${i}`, () => requireFreeName(definition, name));
        if (names.indexOf(name) <= i) report(`resources.${i}.name`, "name.taken");
      }
    }),
  );
  return group;
}

/** Applies only when both start or stop at the same time, so a failover of the first does not restart the second. */
const looseOrder = (firstResource: string, thenResource: string) =>
  constraintSchema.parse({
    element: "rsc_order",
    id: `${thenResource}.after.${firstResource}`,
    firstResource,
    thenResource,
    kind: "Optional",
  });

function withServers(
  definition: Definition,
  { startsAfter, ...servers }: NonNullable<Request["servers"]>,
): Definition {
  const { name } = servers;
  for (const [i, group] of startsAfter.entries())
    atField(`startsAfter.${i}`, "group.unknown", () => {
      if (requireGroup(definition, group).resources.length === 0)
        throw problemError({ code: "dependency.empty-group", params: { group } });
    });
  const member = makeGroup({ ...checked(definition, servers), name: `${name}${MEMBERS_SUFFIX}` });
  return withConfiguration(definition, ({ resources, constraints }) => ({
    resources: [...resources, resourceSchema.parse({ element: "clone", id: name, member })],
    constraints: [...constraints, ...[...new Set(startsAfter)].map((group) => looseOrder(group, name))],
  }));
}

const runningWith = (definition: Definition, resource: string, withResource: string): Definition =>
  withConfiguration(definition, ({ resources, constraints }) => ({
    resources,
    constraints: [
      ...constraints,
      looseOrder(withResource, resource),
      constraintSchema.parse({
        element: "rsc_colocation",
        id: `${resource}.with.${withResource}`,
        resource,
        withResource,
        score: "INFINITY",
      }),
    ],
  }));
