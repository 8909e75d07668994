import { withoutReplicatedDisk } from "@/features/replicated-disks/compiler/with-replicated-disk";
import { objectsOf } from "@/features/replicated-disks/model/disk-objects";
import { drbdNameOf } from "@/features/replicated-disks/model/drbd-resources";
import type { RequestOf } from "@/protocol/operation";
import { phrase, problemError } from "@/protocol/phrase";
import { revisionReason } from "@/protocol/revision-summary";
import { participantsOf } from "@/server/operations/engine/commander";
import type { ExecutorParts, OperationKinds } from "@/server/operations/engine/operation-kind";
import type { OperationRun } from "@/server/operations/engine/operation-run";
import { settleAll } from "@/server/operations/engine/settle-all";
import { changeDefinition } from "@/server/operations/steps/change-definition";
import { requireGroup } from "@/server/operations/steps/member-steps";

export const deleteDiskOperations: Pick<OperationKinds, "replicated-disk.delete"> = {
  "replicated-disk.delete": { subject: ({ name }) => name, execute: deleteDisk },
};

async function deleteDisk(
  run: OperationRun,
  { clusterId, name }: RequestOf<"replicated-disk.delete">,
  parts: ExecutorParts,
): Promise<void> {
  const { definition } = await parts.definitions.load(clusterId);
  const { copy, files } = objectsOf(name);
  const group = requireGroup(definition, name);
  const drbd = drbdNameOf(definition, copy);
  if (drbd === null) throw problemError({ code: "disk.not-replicated", params: { disk: name } });
  const others = group.resources.flatMap((resource) => (resource.name === files ? [] : [resource.name]));
  if (others.length > 0)
    throw problemError({ code: "disk.in-group", params: { group: name, resources: others.join(", ") } });
  const nodes = participantsOf(definition);
  // A node that is away would keep its part of DRBD, and nobody would tell it later.
  const away = nodes.find((node) => !run.isConnected(node));
  if (away) throw problemError({ code: "disk.node-away", params: { node: away.name } });

  await changeDefinition(
    run,
    parts,
    clusterId,
    revisionReason("revised.replicated-disk-deleted", { name }),
    (before) => withoutReplicatedDisk(before, name),
    {},
    { managed: ["replicated-disk"] },
  );
  await settleAll(
    nodes.map((node) =>
      run.step(phrase("step.release-copy", { disk: name, node: node.name }), { node: node.name }, () =>
        run.task(node, "drbd.release-copy", { drbd }, 130),
      ),
    ),
  );
}
