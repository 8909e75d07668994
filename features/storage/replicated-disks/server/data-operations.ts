import { findResource } from "@/compiler/editing/find-resource";
import { atField } from "@/compiler/field-problems";
import {
  keepData,
  type RequireNoClients,
  requireNoClientsOfOther,
} from "@/features/storage/replicated-disks/server/keep-data";
import type { Definition } from "@/protocol/definition";
import type { FeatureOperationParts } from "@/server/feature-parts";
import type { OperationKinds } from "@/server/operations/engine/operation-kind";
import { requireMember } from "@/server/operations/steps/member-steps";

/** Refuses a request for a resource that the cluster does not have. */
export const checkResource = (
  { resource }: { resource: string },
  _parts: unknown,
  { definition }: { definition: Definition },
): void =>
  atField("resource", "resource.unknown", () => {
    if (!findResource(definition, resource)) requireMember(definition, resource);
  });

/** What this feature's operations do. */
export const replicatedDiskOperations = (
  { live }: Pick<FeatureOperationParts, "live">,
  requireNoClients: RequireNoClients,
): Pick<OperationKinds, "replicated-disk.keep-data"> => ({
  "replicated-disk.keep-data": {
    // A change may wait for the group that needs this disk.
    isParallel: true,
    check: checkResource,
    foresee: (request, parts) =>
      requireNoClientsOfOther(
        request,
        parts,
        requireNoClients,
        async ({ serverId }) => live.current.servers[serverId]?.report ?? null,
      ),
    execute: (run, request, parts) => keepData(run, request, parts, requireNoClients),
  },
});
