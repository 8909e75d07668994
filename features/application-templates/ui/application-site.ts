import { inUseIn } from "@/components/forms/in-use";
import type { ApplicationSite, GroupDisk } from "@/features/application-templates/model/application-draft";
import type { ClusterState } from "@/protocol/console-state";
import { addressOfResource } from "@/protocol/resource-claims";

/** Networks of a cluster that clients use. */
export const clientNetworksOf = (networks: ClusterState["networks"]) =>
  Object.values(networks).filter(({ enabled, role }) => enabled && role !== "private");

export const siteOf = (cluster: ClusterState, network: string): ApplicationSite => ({
  names: [...Object.keys(cluster.groups), ...Object.keys(cluster.resources)],
  subnet: cluster.cloud?.range ?? cluster.networks[network]?.subnet ?? "",
  inUse: inUseIn(cluster),
  disks: disksOf(cluster),
  shares: sharesOf(cluster),
});

/** Disks that groups mount on one node at a time. */
function disksOf({ groups, resources }: ClusterState): GroupDisk[] {
  return Object.values(resources).flatMap(({ name, group, type, parameters }) => {
    const { device = "", directory } = parameters;
    const isOfGroup = group !== null && groups[group]?.kind === "group";
    return type === "ocf:heartbeat:Filesystem" && directory && isOfGroup
      ? [{ group, resource: name, directory, isReplicated: device.startsWith("/dev/drbd") }]
      : [];
  });
}

function sharesOf({ resources }: ClusterState): ApplicationSite["shares"] {
  const all = Object.values(resources);
  return all
    .filter(({ type }) => type === "ocf:heartbeat:exportfs")
    .flatMap(({ group, parameters: { directory = "" } }) => {
      const address = all
        .filter((each) => each.group === group)
        .map(addressOfResource)
        .find(Boolean);
      if (!group || !address) return [];
      const host = address.includes(":") ? `[${address}]` : address;
      return directory
        .trim()
        .split(/\s+/)
        .map((path) => ({ group, source: `${host}:${path}` }));
    });
}
