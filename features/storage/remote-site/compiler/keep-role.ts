import { type ClusterDisk, clusterDisksOf } from "@/compiler/editing/cluster-disks";
import { groupsOf } from "@/compiler/editing/cluster-objects";
import { settingsOf, withDiskSettings } from "@/compiler/editing/disk-settings";
import { withOnline } from "@/compiler/editing/edit-groups";
import { remoteSiteJob } from "@/features/storage/remote-site/protocol";
import type { Definition } from "@/protocol/definition";

/**
 * An earlier or imported definition with today's links (L7). A linked disk's services also stay online or offline: a standby
 * site would serve old data, and an active one would stop.
 */
export function withSiteRolesOf(now: Definition, wanted: Definition): Definition {
  const current = clusterDisksOf(now);
  const states = new Map(
    groupsOf(now).flatMap(({ resources }) => resources.map((each) => [each.name, each.online])),
  );
  const linkOf = (disk: ClusterDisk | undefined) => (disk ? settingsOf(disk, remoteSiteJob) : null);
  return clusterDisksOf(wanted).reduce((definition, disk) => {
    const link = linkOf(
      current.find(({ device, mountPoint }) => device === disk.device && mountPoint === disk.mountPoint),
    );
    if (!link && !linkOf(disk)) return definition;
    return disk.services.reduce(
      (rest, service) => withOnline(rest, service, states.get(service) ?? link?.role === "active"),
      withDiskSettings(definition, disk.resource, remoteSiteJob, link),
    );
  }, wanted);
}
