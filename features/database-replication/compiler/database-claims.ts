import type { Claim, FindClaims } from "@/compiler/applications/claim";
import { followersOf, promotableParts, writerOptions } from "@/compiler/applications/promotable-parts";
import { groupsOf } from "@/compiler/editing/cluster-objects";
import { DATABASE_AGENT, engineNames, engineSchema } from "@/features/database-replication/protocol";
import { isNative } from "@/protocol/cib-model/native-part";
import type { Definition } from "@/protocol/definition";

const ports = { postgresql: 5432, mariadb: 3306 } as const;

/** A cluster has one database per engine. Its groups are found by their constraints, so they can be renamed. */
export const databaseClaims: FindClaims = (definition) =>
  groupsOf(definition).flatMap((clone) =>
    clone.resources.flatMap(({ name, type, parameters }): Claim[] => {
      const engine = type === DATABASE_AGENT && engineSchema.safeParse(parameters.engine).data;
      if (!engine) return [];
      const { groups, essentials, notedUnder } = promotableParts(
        clone,
        followersOf(definition, clone.name)[0],
      );
      const readers = readersOf(definition, engine);
      return [
        {
          kind: "database",
          id: engine,
          groups: [...groups, ...readers],
          data: name,
          notedUnder,
          product: engineNames[engine],
          port: ports[engine],
          readOnlyGroups: readers,
          needsFencing: true,
          essentials: { ...essentials, ...writerOptions(definition, clone.name), database: name },
          reserved: ["create", "delete"],
        },
      ];
    }),
  );

/** Groups that a rule keeps on nodes whose copy can be read. */
function readersOf(definition: Definition, engine: string): string[] {
  const placed = (definition.configuration.constraints ?? []).flatMap((each) => {
    if (each.element !== "rsc_location") return [];
    const conditions = each.rules.flatMap((rule) => (isNative(rule) ? [] : rule.conditions));
    return conditions.some((one) => "attribute" in one && one.attribute === `readable-${engine}`)
      ? [each.resource]
      : [];
  });
  return groupsOf(definition)
    .map(({ name }) => name)
    .filter((name) => placed.includes(name));
}
