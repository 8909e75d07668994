import { groupsOf } from "@/compiler/editing/cluster-objects";
import { applicationNames, serviceOf } from "@/protocol/application-service";
import type { Situation, Trouble } from "@/server/attention/situation";

/** Adds the applications that each trouble concerns: that of its group or resource, or all that a cluster-wide outage stops. */
export function withApplications(
  troubles: readonly Trouble[],
  { cluster, definition }: Situation,
): Trouble[] {
  if (troubles.length === 0) return [];
  const applicationOf = applicationNames(cluster.applications);
  const concerned = ({ about: { kind, name }, level, isClusterWide }: Trouble): string[] => {
    if (isClusterWide && level === "down")
      return groupsOf(definition)
        .filter(({ name: group, online }) => online && applicationOf.get(group) === group)
        .map(({ name: group }) => group)
        .filter((group) => serviceOf(cluster, group) === "down");
    const group = kind === "resource" ? cluster.resources[name]?.group : kind === "group" ? name : null;
    const application = applicationOf.get(group ?? "");
    return application === undefined ? [] : [application];
  };
  return troubles.map((trouble) => {
    const applications = trouble.applications ?? concerned(trouble);
    return applications.length > 0 ? { ...trouble, applications } : trouble;
  });
}
