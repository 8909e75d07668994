import { useCluster } from "@/components/console/use-console";
import type { ReplicatedDisk } from "@/features/storage/replicated-disks/protocol";

/** What the dialogs of a disk get. */
export interface DiskProps {
  clusterId: string;
  resource: string;
}

export const useDisk = ({ clusterId, resource }: DiskProps): ReplicatedDisk | undefined =>
  useCluster(clusterId)?.replicatedDisks.find(({ name }) => name === resource);
