import type { Claim, FindClaims } from "@/compiler/applications/claim";
import { followersOf, promotableParts, writerOptions } from "@/compiler/applications/promotable-parts";
import { groupsOf, type ResourceObject } from "@/compiler/editing/cluster-objects";
import { DRBD_AGENT } from "@/features/storage/replicated-disks/protocol";

const mountsDrbd = ({ type, parameters }: ResourceObject) =>
  type === "ocf:heartbeat:Filesystem" && /^\/dev\/drbd/.test(parameters.device ?? "");

/** A device such as /dev/drbd0 does not tell which disk it is, so it counts for each disk of its group. */
const mountsOf = (drbd: string, resources: readonly ResourceObject[]): string[] =>
  resources
    .filter(mountsDrbd)
    .filter(({ parameters: { device = "" } }) => (/\/by-res\/([^/]+)/.exec(device)?.[1] ?? drbd) === drbd)
    .map(({ name }) => name);

/** DRBD's clone, and the group that mounts the disk. Also of disks that other tools set up. */
export const replicatedDiskClaims: FindClaims = (definition) =>
  groupsOf(definition).flatMap((clone) =>
    clone.resources.flatMap(({ name, type, parameters: { drbd_resource: drbd } }): Claim[] => {
      if (type !== DRBD_AGENT || !drbd) return [];
      const followers = followersOf(definition, clone.name);
      const user = followers.find(({ group }) => group.resources.some(mountsDrbd)) ?? followers[0];
      const mount = user?.group.resources.find(mountsDrbd);
      const { groups, essentials, notedUnder } = promotableParts(clone, user);
      const mounted = mount && {
        ...writerOptions(definition, clone.name),
        [`mount ${mount.parameters.device}`]: mount.name,
      };
      return [
        {
          kind: "replicated-disk",
          id: drbd,
          groups,
          data: name,
          mounts: mountsOf(drbd, user?.group.resources ?? []),
          notedUnder,
          needsFencing: true,
          essentials: { ...essentials, ...mounted, disk: name },
          reserved: ["delete"],
        },
      ];
    }),
  );
