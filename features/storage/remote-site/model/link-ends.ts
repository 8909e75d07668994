import type { SiteEnd } from "@/features/storage/remote-site/model/site-copies";
import type { ClusterState } from "@/protocol/console-state";

type Cluster = Pick<ClusterState, "name" | "remoteLinks" | "resources">;

/** A cluster's end of a link. `unknownName` stands in for a cluster that the console does not know. */
export function endIn(cluster: Cluster | null | undefined, linkId: string, unknownName: string): SiteEnd {
  const link = cluster?.remoteLinks.find(({ id }) => id === linkId) ?? null;
  const state = link && cluster?.resources[link.resource]?.state;
  const isPresent = state === "online" || state === "unmanaged";
  return { name: cluster?.name ?? unknownName, link, isPresent };
}
