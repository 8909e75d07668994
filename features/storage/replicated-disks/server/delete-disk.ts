import type { Claim } from "@/compiler/applications/claim";
import { groupsOf } from "@/compiler/editing/cluster-objects";
import { withoutResource } from "@/compiler/editing/deletion";
import { replicatedDiskClaims } from "@/features/storage/replicated-disks/compiler/disk-claims";
import type { Definition } from "@/protocol/definition";
import type { RequestOf } from "@/protocol/operation";
import { problemError } from "@/protocol/phrase";
import { revisionReason } from "@/protocol/revision-summary";
import { participantsOf } from "@/server/operations/engine/commander";
import type { ExecutorParts, OperationKinds } from "@/server/operations/engine/operation-kind";
import type { OperationRun } from "@/server/operations/engine/operation-run";
import { changeDefinition } from "@/server/operations/steps/change-definition";
import { requireGroup } from "@/server/operations/steps/member-steps";

export const deleteDiskOperations: Pick<OperationKinds, "replicated-disk.delete"> = {
  "replicated-disk.delete": {
    subject: ({ name }) => name,
    async foresee({ clusterId, name }, parts) {
      requireUnusedDisk((await parts.definitions.load(clusterId)).definition, name);
    },
    execute: deleteDisk,
  },
};

/** @throws ProblemError unless `name` is a replicated disk whose groups have no other resource */
function requireUnusedDisk(definition: Definition, name: string): Claim {
  const claims = replicatedDiskClaims(definition);
  // DRBD's name finds a disk whose group is gone.
  const claim = claims.find(({ groups }) => groups.includes(name)) ?? claims.find(({ id }) => id === name);
  if (!claim) {
    requireGroup(definition, name);
    throw problemError({ code: "disk.not-replicated", params: { disk: name } });
  }
  const own = Object.values(claim.essentials);
  for (const group of groupsOf(definition).filter((each) => claim.groups.includes(each.name))) {
    const others = group.resources.map((each) => each.name).filter((id) => !own.includes(id));
    if (others.length > 0)
      throw problemError({
        code: "disk.in-group",
        params: { group: group.name, resources: others.join(", ") },
      });
  }
  return claim;
}

/** The hook in lifecycle.ts does the work on the nodes. */
async function deleteDisk(
  run: OperationRun,
  { clusterId, name }: RequestOf<"replicated-disk.delete">,
  parts: ExecutorParts,
): Promise<void> {
  const { definition } = await parts.definitions.load(clusterId);
  const claim = requireUnusedDisk(definition, name);
  const away = participantsOf(definition).find((node) => !run.isConnected(node));
  if (away) throw problemError({ code: "disk.node-away", params: { node: away.name } });
  await changeDefinition(
    run,
    parts,
    clusterId,
    revisionReason("revised.replicated-disk-deleted", { name }),
    (before) => claim.groups.reduce(withoutResource, before),
    {},
    { managed: ["replicated-disk"] },
  );
}
