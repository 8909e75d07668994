import { cureOf } from "@/features/confinement/model/cure";
import { resourceDenials } from "@/features/confinement/model/resource-denials";
import type { FeatureParts } from "@/server/feature-parts";
import type { Handlers } from "@/server/http/api-routes";

export const denialHandlers = ({ clusters, hub }: FeatureParts): Pick<Handlers, "listDenials"> => ({
  async listDenials({ params }) {
    const { nodes } = clusters.require(params.id).definition;
    const hosts = Object.fromEntries(
      nodes.map(({ name, serverId }) => {
        const { host, isHostOld } = clusters.report(serverId);
        return [name, hub.isConnected(serverId) && !isHostOld ? host : null];
      }),
    );
    const cluster = clusters.state(params.id);
    const found = cluster ? resourceDenials(cluster, hosts) : [];
    return {
      denials: found.map(({ resource, node, denial }) => ({
        ...denial,
        resource,
        node,
        cure: cureOf(denial),
      })),
      unknownNodes: Object.keys(hosts).filter((node) => !hosts[node]?.denials),
    };
  },
});
