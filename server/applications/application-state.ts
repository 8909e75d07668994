import { applicationsOf } from "@/compiler/applications/applications";
import { type DataSet, dataCopy } from "@/protocol/application";
import type { ClusterState } from "@/protocol/console-state";
import type { Definition } from "@/protocol/definition";

/** The applications with their data sets. One that no feature has concluded anything about is unknown on every node. */
export const applicationStates = (
  definition: Definition,
  concluded: readonly DataSet[],
  nodes: ClusterState["nodes"],
): ClusterState["applications"] =>
  Object.fromEntries(
    applicationsOf(definition).map(({ claims, ...application }) => {
      const dataSets = claims.flatMap(({ kind, data: resource }): DataSet[] => {
        if (resource === undefined) return [];
        const found = concluded.filter((each) => each.kind === kind && each.resource === resource);
        if (found.length > 0) return found;
        const copies = Object.values(nodes).map(({ name, agent }) =>
          dataCopy({ place: name, standing: "unknown", isPresent: agent === "connected" }),
        );
        return [{ kind, resource, places: "nodes", copies, needsChoice: false, canErase: false }];
      });
      return [application.name, { ...application, dataSets }];
    }),
  );
