import { perObject } from "@/common/remember";
import { byResource } from "@/protocol/clone-instance";
import { groupBy } from "@/protocol/group-by";
import type { Evidence } from "@/server/clusters/evidence";

function buildIndex({ chosen, nodes }: Evidence) {
  const seen = chosen?.pacemaker;
  const watches = nodes.flatMap(({ definition: { name: node }, view }) =>
    (view?.pacemaker?.watches ?? []).map((watch) => ({ node, ...watch })),
  );
  return {
    instancesOf: byResource(seen?.resources ?? [], ({ name }) => name),
    failuresOf: byResource(seen?.failures ?? [], ({ resource }) => resource),
    failCountsOf: byResource(seen?.failCounts ?? [], ({ resource }) => resource),
    /** Of all live agents, each on its own node. */
    watchesOf: byResource(watches, ({ resource }) => resource),
    nodes: groupBy(seen?.nodes ?? [], ({ name }) => name),
    /** Nodes that can run resources. */
    up: (seen?.nodes ?? []).filter((node) => node.online && !node.standby && !node.maintenance),
  };
}

/** The lists of the chosen view by name, so that a merge does not search them once for each resource. */
export const indexOf = perObject(buildIndex);
