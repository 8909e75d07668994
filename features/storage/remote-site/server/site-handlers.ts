import { problemError } from "@/protocol/phrase";
import type { FeatureParts } from "@/server/feature-parts";
import type { Handlers } from "@/server/http/api-routes";

export const siteHandlers = ({
  clusters,
  hub,
}: Pick<FeatureParts, "clusters" | "hub">): Pick<Handlers, "readNewestSiteFiles"> => ({
  async readNewestSiteFiles({ params: { id, name: resource } }) {
    const { definition } = clusters.require(id);
    const cluster = clusters.state(id);
    if (!cluster?.remoteLinks.some((link) => link.resource === resource))
      throw problemError({ code: "site.not-linked", params: { disk: resource } });
    if (!cluster.seenBy) throw problemError({ code: "cluster.not-known", params: { cluster: cluster.name } });
    const owner = definition.nodes.find(({ name }) => cluster.resources[resource]?.nodes.includes(name));
    if (!owner) throw problemError({ code: "disk.not-mounted", params: { disk: resource } });
    return hub.runTask(owner.serverId, "remote-site.read-files", { resource }, { deadlineSeconds: 60 });
  },
});
