import { layoutOf } from "@/features/load-balancing/compiler/with-farm";
import { mechanismSchema } from "@/features/load-balancing/protocol-settings";
import { inspectFarm, type Site } from "@/features/load-balancing/server/inspect-farm";
import { readLiveFarms } from "@/features/load-balancing/server/read-live-farms";
import type { FeatureParts } from "@/server/feature-parts";
import type { Handlers } from "@/server/http/api-routes";

export function farmHandlers({
  clusters,
  hub,
  live,
}: Pick<FeatureParts, "clusters" | "hub" | "live">): Pick<Handlers, "listFarms" | "checkFarm"> {
  const siteOf = (id: string): Site => ({
    hub,
    definition: clusters.require(id).definition,
    state: live.current.clusters[id] ?? null,
  });
  return {
    listFarms: async ({ params }) => ({ at: Date.now(), farms: await readLiveFarms(siteOf(params.id)) }),
    async checkFarm({ params, body: { address, settings } }) {
      const site = siteOf(params.id);
      const { found: _found, ...findings } = await inspectFarm(
        site,
        layoutOf(site.definition, address, settings),
        {
          nodes: settings.servers,
          mechanisms: mechanismSchema.options,
        },
      );
      return findings;
    },
  };
}
