import { applicationsOf } from "@/compiler/applications/applications";
import { groupsOf } from "@/compiler/editing/cluster-objects";
import { relationsOf } from "@/compiler/editing/dependency-relations";
import type { Definition } from "@/protocol/definition";
import type { Typed } from "@/protocol/hosting";
import { plainTypeOf } from "@/protocol/unit-resource";

/** Agents and units whose data may be none of the console's data sets. */
const typesWithData = [
  /:(Filesystem|LVM(-activate)?|ZFS|Raid1|mdraid|crypt|drbd|exportfs|iscsi.*|nfs-?server.*|.+\.mount)$/i,
  /:(pgsql|postgres|mysql|mariadb|galera|redis|valkey|mongod|oracle|db2|SAP)[^:]*$/,
  /:(VirtualDomain|Xen)$/,
];

const keepsData = (resource: Typed): boolean =>
  typesWithData.some((type) => type.test(plainTypeOf(resource)));

/** The groups of applications with data, and those that must run together with them. */
export function groupsWithData(definition: Definition): Set<string> {
  const groups = groupsOf(definition);
  const keeping = new Set(
    groups.filter(({ resources }) => resources.some(keepsData)).map(({ name }) => name),
  );
  const found = new Set(
    applicationsOf(definition)
      .filter(
        ({ claims, groups: names }) =>
          claims.some(({ data, otherMounts }) => data ?? otherMounts) ||
          names.some((name) => keeping.has(name)),
      )
      .flatMap((application) => application.groups),
  );
  const owners = new Map(
    groups.flatMap(({ name, resources }) => resources.map((each) => [each.name, name] as const)),
  );
  const ties = relationsOf(definition)
    .filter(({ what, strength }) => what === "together" && /INFINITY|\d{7}/.test(strength))
    .map(({ of, on }) => [of, on].map((id) => owners.get(id) ?? id));
  // The loop also visits the groups that it adds.
  for (const group of found)
    for (const tied of ties.filter((tie) => tie.includes(group)).flat()) found.add(tied);
  return found;
}
