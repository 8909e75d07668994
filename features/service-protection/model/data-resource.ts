import {
  DATA_AGENT,
  type ProtectedService,
  protectedServiceSchema,
} from "@/features/service-protection/protocol";
import type { ClusterState } from "@/protocol/console-state";
import type { Typed } from "@/protocol/hosting";

/** Between the folders in the resource's parameter. */
export const FOLDER_SEPARATOR = ":";

export const parametersOf = ({
  id,
  directory,
  folders,
  units,
  jobUnits,
}: ProtectedService): Record<string, string> => ({
  protection_id: id,
  directory,
  units: units.join(" "),
  ...(folders.length > 0 && { folders: folders.join(FOLDER_SEPARATOR) }),
  ...(jobUnits.length > 0 && { job_units: jobUnits.join(" ") }),
});

/** Null for any other resource. */
export function serviceOf({ type, parameters }: Typed): ProtectedService | null {
  if (type !== DATA_AGENT) return null;
  const { data } = protectedServiceSchema.safeParse({
    id: parameters.protection_id,
    directory: parameters.directory,
    units: parameters.units?.split(" "),
    folders: parameters.folders?.split(FOLDER_SEPARATOR) ?? [],
    jobUnits: parameters.job_units?.split(" ") ?? [],
  });
  return data ?? null;
}

export const serviceOfGroup = (
  cluster: ClusterState | null | undefined,
  group: string,
): ProtectedService | null =>
  cluster?.groups[group]?.resources
    .flatMap((name) => cluster.resources[name] ?? [])
    .map(serviceOf)
    .find(Boolean) ?? null;
