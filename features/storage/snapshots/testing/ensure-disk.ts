import { findOwner, makeReplicatedDisk } from "@/lab/stand/disk-cluster";
import type { Stand } from "@/lab/stand/stand";
import type { FileSystem } from "@/protocol/file-system";

/** A disk with a layout is shared, and one without is replicated. */
type DiskPlan = { device: string; fileSystem: FileSystem } & (
  | { layout: "lvm" | "thin" | "plain"; reservePercent: number }
  | { layout?: never }
);

/** Creates the disk when a test first needs it. Returns its nodes, and the fields that name it in a request. */
export async function ensureDisk(stand: Stand, clusterId: string, name: string, plan: DiskPlan) {
  const mountPoint = `/srv/${name.toLowerCase()}`;
  const place = { clusterId, name, mountPoint };
  if (!(await stand.client.state()).clusters[clusterId]?.groups[name])
    await (plan.layout
      ? stand.client.operate({ type: "shared-disk.create", ...place, ...plan }, { seconds: 300 })
      : makeReplicatedDisk(stand, { ...place, ...plan }));
  return {
    ...(await findOwner(stand, mountPoint)),
    mountPoint,
    disk: { clusterId, resource: `${name}-Files` },
  };
}
