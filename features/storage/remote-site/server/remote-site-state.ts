import { clusterDisksOf } from "@/compiler/editing/cluster-disks";
import { settingsOf } from "@/compiler/editing/disk-settings";
import { siteCopies } from "@/features/storage/remote-site/model/site-copies";
import { type RemoteLink, remoteSiteJob } from "@/features/storage/remote-site/protocol";
import type { DataSet } from "@/protocol/application";
import type { StatePart } from "@/server/clusters/state-parts";

export const remoteLinksPart: StatePart<RemoteLink[]> = (definition, { nodes, chosen }) => {
  const state = clusterDisksOf(definition).flatMap((disk): RemoteLink[] => {
    const link = settingsOf(disk, remoteSiteJob);
    if (!link) return [];
    const { peers: _, ...shown } = link;
    const isOfDisk = ({ resource }: { resource: string }) => resource === disk.resource;
    const received = nodes.flatMap(({ host }) => host?.receivedCopies ?? []).find(isOfDisk);
    const files = nodes.flatMap(({ host }) => host?.siteFiles ?? []).find(isOfDisk);
    const kept = nodes
      .flatMap(({ host }) => host?.keptSiteFiles ?? [])
      .filter(isOfDisk)
      .map(({ folder, path, isMoved }) => ({ folder, path, isMoved }));
    return [
      {
        ...shown,
        resource: disk.resource,
        receivedAt: received?.at ?? null,
        ...(nodes.some(({ host }) => host?.waitingSites?.includes(disk.resource)) && { isWaiting: true }),
        ...(kept.length > 0 && { kept }),
        ...(files && { files: { term: files.term, role: files.role } }),
      },
    ];
  });
  // Only this site's copy, and no choice: both depend on the other cluster. `siteCopies` combines the two.
  const dataSets = state.map((link): DataSet => {
    const isPresent =
      chosen?.pacemaker.resources.some(({ name, active }) => name === link.resource && active) ?? false;
    const { copies } = siteCopies(
      { name: definition.name, link, isPresent },
      { name: "", link: null, isPresent: false },
    );
    return {
      kind: "remote-site",
      resource: link.resource,
      places: "sites",
      copies: copies.slice(0, 1),
      needsChoice: false,
      canErase: false,
    };
  });
  return { state, dataSets, degraded: null };
};
