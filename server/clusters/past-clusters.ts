import { compile } from "@/compiler/compile";
import type { PastCluster } from "@/protocol/past-clusters";
import { suffices } from "@/protocol/role-order";
import { type Clusters, unknownCluster } from "@/server/clusters/clusters";
import type { PastDefinition } from "@/server/clusters/definition-store";
import type { Database } from "@/server/database/database";
import type { Prisma } from "@/server/database/generated/client";
import type { Handlers } from "@/server/http/api-routes";
import { pageOf } from "@/server/http/list-page";

const endings = { "cluster.destroy": "destroyed", "cluster.release": "released" } as const;
const isEnding = (type: string): type is keyof typeof endings => type in endings;
const nodesOf = (last: PastDefinition | null) => last?.definition.nodes.map(({ name }) => name) ?? [];

/** Destroyed and released clusters, from the operations that ended them. Older versions deleted their definitions. */
export function pastClusterHandlers(
  database: Database,
  clusters: Pick<Clusters, "past" | "all">,
): Pick<Handlers, "listPastClusters" | "getPastCluster"> {
  const read = async (only: Prisma.OperationWhereInput = {}): Promise<Omit<PastCluster, "nodes">[]> => {
    database.require();
    const rows = await database.prisma.operation.findMany({
      where: { type: { in: Object.keys(endings) }, state: "succeeded", ...only },
      orderBy: [{ endedAt: "desc" }, { id: "desc" }],
      omit: { steps: true },
    });
    const live = new Set(clusters.all().map(({ id }) => id));
    const told: Omit<PastCluster, "nodes">[] = [];
    for (const { clusterId, type, subject, endedAt, requestedAt, requestedBy, request } of rows) {
      if (!clusterId || !isEnding(type) || live.has(clusterId)) continue;
      const reason = (request as { reason?: string } | null)?.reason ?? "";
      told.push({
        id: clusterId,
        name: subject,
        ended: endings[type],
        reason,
        endedBy: requestedBy,
        endedAt: (endedAt ?? requestedAt).getTime(),
      });
    }
    return told;
  };
  return {
    async listPastClusters({ by, query }) {
      const all = await read();
      const visible = all.filter(({ id }) => suffices(by.user.rights, { role: "viewer", on: "cluster" }, id));
      const page: PastCluster[] = [];
      for (const cluster of pageOf(visible, query))
        page.push({ ...cluster, nodes: nodesOf(await clusters.past(cluster.id)) });
      return page;
    },
    async getPastCluster({ params }) {
      const [found] = await read({ clusterId: params.id });
      if (!found) throw unknownCluster();
      const last = await clusters.past(params.id);
      const compiled = last && compile(last.definition, "masked");
      return {
        ...found,
        nodes: nodesOf(last),
        last: compiled && {
          revision: last.revision,
          corosyncConf: compiled.corosyncConf,
          cib: compiled.configuration,
        },
      };
    },
  };
}
