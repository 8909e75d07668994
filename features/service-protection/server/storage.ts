import type { Plan } from "@/features/service-protection/protocol";
import type { Definition } from "@/protocol/definition";
import type { RequestOf } from "@/protocol/operation";

export type NewDisk = Omit<RequestOf<"replicated-disk.create">, "id" | "clusterId">;
export type NewFolder = Omit<RequestOf<"folder.synchronise">, "id" | "clusterId">;

/** Where a service's data will lie. */
export interface Storage extends Pick<Plan, "refusals" | "warnings" | "steps"> {
  group: string;
  /** The resource that mounts a disk. */
  resource?: string;
  /** Or the synchronised folder. */
  mountPoint: string;
  /** The cluster with this group. */
  definition: Definition;
  /** What a new store takes of the file systems of the node that runs the service. */
  bytesOnSource?: number;
  newDisk?: NewDisk;
  newFolder?: NewFolder;
}
