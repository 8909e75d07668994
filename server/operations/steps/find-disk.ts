import { type ClusterDisk, clusterDisksOf } from "@/compiler/editing/cluster-disks";
import type { Definition } from "@/protocol/definition";
import { problemError } from "@/protocol/phrase";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";
import { requireNode } from "@/server/operations/executors/node-operations";
import type { StateParts } from "@/server/operations/steps/member-steps";

export interface DiskName {
  clusterId: string;
  resource: string;
}

export async function findDisk(
  parts: StateParts,
  { clusterId, resource }: DiskName,
): Promise<{ definition: Definition; disk: ClusterDisk }> {
  const { definition } = await parts.definitions.load(clusterId);
  const disk = clusterDisksOf(definition).find((each) => each.resource === resource);
  if (!disk) throw problemError({ code: "disk.not-of-cluster", params: { disk: resource } });
  return { definition, disk };
}

/** The same with the node that has the disk mounted. */
export async function findMountedDisk(
  run: OperationRun,
  parts: StateParts,
  name: DiskName,
): Promise<{ definition: Definition; disk: ClusterDisk; owner: Participant }> {
  const { definition, disk } = await findDisk(parts, name);
  // This waits for an overdue view, which must not pass for a disk that is not mounted (L3).
  await parts.commandNode(name.clusterId, run);
  const [node] = parts.stateOf(name.clusterId)?.resources[name.resource]?.nodes ?? [];
  if (!node) throw problemError({ code: "disk.not-mounted", params: { disk: name.resource } });
  return { definition, disk, owner: requireNode(definition, node) };
}
