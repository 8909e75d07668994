import { randomUUID } from "node:crypto";
import { clusterDisksOf } from "@/compiler/editing/cluster-disks";
import { groupsOf } from "@/compiler/editing/cluster-objects";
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
export const isSuperseded = ({ role, files }: RemoteLink, other: RemoteLink | null): boolean =>
  role === "active" && other?.role === "active" && !!files && !!other.files && files.term < other.files.term;

/** A site that was only cut off keeps its ticket, and so its services, through a takeover. */
export const stopSupersededSites = (parts: FeatureParts): Ending =>
  repeat("superseded sites", LOOK_EVERY_MS, parts, async () => {
    const { clusters, live, operations } = parts;
    for (const { id: clusterId, remoteLinks } of Object.values(live.current.clusters))
      for (const link of remoteLinks) {
        const other = endIn(clusters.state(link.peerClusterId), link.id, "").link;
        if (!isSuperseded(link, other) || operations.changeOf(clusterId)) continue;
        const { definition } = clusters.require(clusterId);
        const services = clusterDisksOf(definition).find((disk) => disk.resource === link.resource)?.services;
        const first = groupsOf(definition)
          .flatMap(({ resources }) => resources)
          .find(({ name }) => name === services?.[0]);
        if (first?.online)
          await operations.request(
            { id: randomUUID(), type: "resource.take-offline", clusterId, resource: first.name },
            REQUESTER,
          );
      }
  });
