import { dataName } from "@/compiler/applications/data-name";
import { endIn } from "@/features/storage/remote-site/model/link-ends";
import { type SiteEnd, siteCopies } from "@/features/storage/remote-site/model/site-copies";
import type { RemoteLink } from "@/features/storage/remote-site/protocol";
import { causesOf, isBehind, type LastRun } from "@/features/storage/snapshots/protocol";
import { phrase } from "@/protocol/phrase";
import type { Phrase } from "@/protocol/problem";
import type { FeatureParts } from "@/server/feature-parts";
import type { Ending } from "@/server/shut-down";

/** Adds the warnings about links, which depend on both clusters. */
export function watchRemoteSites({ clusters }: Pick<FeatureParts, "clusters">): Ending[] {
  clusters.addTroubles(({ cluster, definition, now }) =>
    cluster.remoteLinks.flatMap((link) => {
      const [here, there] = [
        endIn(cluster, link.id, ""),
        endIn(clusters.state(link.peerClusterId), link.id, ""),
      ];
      const { copies, needsChoice } = siteCopies(here, there);
      const run = cluster.snapshotDisks.flatMap(({ runs }) => runs).find(({ id }) => id === link.term);
      const canChoose =
        needsChoice && copies.some(({ isPresent, standing }) => isPresent && standing !== "absent");
      const named = { ...link, disk: dataName(definition, link.resource) };
      const [first, ...causes] = complaintsOf(named, there, canChoose && here.isPresent, run, now);
      if (!first) return [];
      return [
        {
          kind: "remote-site-behind",
          level: "at-risk",
          about: { kind: "resource", name: link.resource },
          phrase: first,
          causes,
          since: null,
          remedies: canChoose ? [{ do: "choose-site" }] : [],
        },
      ];
    }),
  );
  return [];
}

function complaintsOf(
  { role, disk, everyMinutes, isWaiting }: RemoteLink & { disk: string },
  { link: other, isPresent }: SiteEnd,
  needsChoice: boolean,
  run: LastRun | undefined,
  now: number,
): Phrase[] {
  if (role === other?.role) return [phrase(`attention.both-${role}`, { disk })];
  if (isWaiting) return [phrase("attention.site-waits", { disk })];
  if (needsChoice) return [phrase(isPresent ? "attention.site-wrong" : "attention.site-lost", { disk })];
  if (role === "standby") return [];
  const isCurrent = run && other?.receivedAt && !isBehind(run, everyMinutes * 60_000, now);
  return isCurrent ? [] : [phrase("attention.site-behind", { disk }), ...(run ? causesOf(run) : [])];
}
