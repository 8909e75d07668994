import { perObject } from "@/common/remember";
import { applicationsOf } from "@/compiler/applications/applications";
import { clusterDisksOf } from "@/compiler/editing/cluster-disks";
import { type DataSet, dataCopy } from "@/protocol/application";
import type { ClusterState } from "@/protocol/console-state";
import type { Definition } from "@/protocol/definition";
import { groupBy } from "@/protocol/group-by";

const disksByGroup = perObject((definition: Definition) =>
  groupBy(clusterDisksOf(definition), ({ group }) => group),
);

/** The applications with their data sets. One that no feature has concluded anything about is unknown on every node. */
export const applicationStates = (
  definition: Definition,
  concluded: readonly DataSet[],
  nodes: ClusterState["nodes"],
): ClusterState["applications"] =>
  Object.fromEntries(
    applicationsOf(definition).map(({ claims, ...application }) => {
      const dataSets = claims.flatMap(({ kind, data: resource, mounts }): DataSet[] => {
        if (resource === undefined) return [];
        const found = concluded.filter((each) => each.kind === kind && each.resource === resource);
        const mounted = mounts && { mounts };
        if (found.length > 0) return found.map((each) => ({ ...each, ...mounted }));
        const copies = Object.values(nodes).map(({ name, agent }) =>
          dataCopy({ place: name, standing: "unknown", isPresent: agent === "connected" }),
        );
        return [{ kind, resource, places: "nodes", copies, needsChoice: false, canErase: false, ...mounted }];
      });
      const otherMounts = application.groups
        .flatMap((group) => disksByGroup(definition).get(group) ?? [])
        .map(({ resource }) => resource)
        .filter((resource) => !claims.some(({ mounts }) => mounts?.includes(resource)))
        .concat(claims.flatMap((claim) => claim.otherMounts ?? []));
      return [application.name, { ...application, dataSets, ...(otherMounts.length > 0 && { otherMounts }) }];
    }),
  );
