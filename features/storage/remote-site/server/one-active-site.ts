import { randomUUID } from "node:crypto";
import { MINUTE_MS } from "@/common/time-units";
import { clusterDisksOf } from "@/compiler/editing/cluster-disks";
import { objectsByName } from "@/compiler/editing/cluster-objects";
import { linkedDisks } from "@/features/storage/remote-site/compiler/site-tickets";
import { endIn } from "@/features/storage/remote-site/model/link-ends";
import type { RemoteLink } from "@/features/storage/remote-site/protocol";
import { problemError } from "@/protocol/phrase";
import type { FeatureParts } from "@/server/feature-parts";
import type { NodeSettings } from "@/server/operations/engine/node-settings";
import { repeat } from "@/server/repeat";
import type { Ending } from "@/server/shut-down";

const LOOK_EVERY_MS = 2000;
const REQUESTER = "(other site took over)";

export const siteSettings: NodeSettings = {
  changes: () => [],
  checkRequest(request, definition) {
    if (request.type !== "resource.bring-online") return;
    const { resource } = request;
    if (
      linkedDisks(definition).some(
        ({ disk, link }) => link.role === "standby" && disk.services.includes(resource),
      )
    )
      throw problemError({ code: "site.standby-offline", params: { resource } });
  },
  /** Services that run must not stop when they begin to need the ticket. */
  async apply(run, before, after, { on }) {
    const asking = linkedDisks(before).flatMap(({ link }) => (link.asksFirst ? link.id : []));
    for (const { link } of linkedDisks(after))
      if (link.asksFirst && !asking.includes(link.id))
        await run.task(on, "remote-site.grant", { id: link.id });
    return async () => {};
  },
};

/** Whether the other site has taken over from this one. */
const isSuperseded = ({ role, files }: RemoteLink, other: RemoteLink | null): boolean =>
  role === "active" && other?.role === "active" && !!files && !!other.files && files.term < other.files.term;

/** A site that was only cut off keeps its ticket, and so its services, through a takeover. */
export function stopSupersededSites(parts: FeatureParts): Ending {
  const { clusters, live, operations } = parts;
  /** By cluster and link. A cluster in maintenance refuses. */
  const triedAt = new Map<string, number>();
  return repeat("superseded sites", LOOK_EVERY_MS, parts, async () => {
    for (const { id: clusterId, remoteLinks } of Object.values(live.current.clusters))
      for (const link of remoteLinks) {
        const other = endIn(clusters.state(link.peerClusterId), link.id, "").link;
        const isDue = performance.now() > (triedAt.get(clusterId + link.id) ?? -MINUTE_MS) + MINUTE_MS;
        if (!isSuperseded(link, other) || !isDue || operations.changeOf(clusterId)) continue;
        const { definition } = clusters.require(clusterId);
        const services = clusterDisksOf(definition).find((disk) => disk.resource === link.resource)?.services;
        const first = objectsByName(definition).resources.get(services?.[0] ?? "");
        if (!first?.online) continue;
        triedAt.set(clusterId + link.id, performance.now());
        await operations.request(
          { id: randomUUID(), type: "resource.take-offline", clusterId, resource: first.name },
          REQUESTER,
        );
      }
  });
}
