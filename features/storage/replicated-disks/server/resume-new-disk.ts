import { readCib } from "@/compiler/cib-model/read";
import { driftOf } from "@/compiler/live-configuration";
import {
  type NewDisk,
  withReplicatedDisk,
} from "@/features/storage/replicated-disks/compiler/with-replicated-disk";
import { drbdClonesIn } from "@/features/storage/replicated-disks/model/drbd-clones";
import { drbdResources } from "@/features/storage/replicated-disks/model/drbd-resources";
import { spaceKindOf } from "@/features/storage/replicated-disks/model/space-names";
import { SPACE_TASK_S } from "@/features/storage/replicated-disks/server/new-space";
import type { TaskInput } from "@/protocol/agent-task";
import { definitionSchema } from "@/protocol/definition";
import { phrase, problemError } from "@/protocol/phrase";
import { revisionReason } from "@/protocol/revision-summary";
import { prepareForChange } from "@/server/applications/lifecycle-steps";
import { commander } from "@/server/operations/engine/commander";
import type { StoredDefinition } from "@/server/operations/engine/definition-book";
import type { ExecutorParts } from "@/server/operations/engine/operation-kind";
import type { OperationRun, Participant } from "@/server/operations/engine/operation-run";

/** After a restart of the console: stores a disk that Pacemaker has already. null: the set-up did not get that far. */
export async function findHandedOver(
  run: OperationRun,
  parts: ExecutorParts,
  clusterId: string,
  disk: NewDisk,
): Promise<{ stored: StoredDefinition; on: Participant } | null> {
  const before = await parts.definitions.load(clusterId);
  const on = await commander(run, parts, before);
  const isOwn = ({ drbd }: { drbd: string }) => drbd === disk.group;
  if (drbdResources(before.definition).some(isOwn)) return { stored: before, on };
  const { xml } = await run.task(on, "cib.read", {});
  if (!drbdClonesIn(readCib(xml).configuration).some(isOwn)) return null;
  const { secrets } = before;
  const definition = definitionSchema.parse(withReplicatedDisk(before.definition, disk));
  if (driftOf(definition, secrets, xml).length > 0)
    throw problemError({ code: "disk.set-up-interrupted", params: { disk: disk.group } });
  const change = { clusterId, before: before.definition, after: definition };
  const followChange = await prepareForChange(run, parts, change, { eraseData: false, managed: [] });
  const reason = revisionReason("revised.replicated-disk-created", { name: disk.group });
  const stored = await run.step(phrase("step.store"), {}, () =>
    parts.definitions.save(before, { definition, secrets, author: run.user, reason }),
  );
  await followChange();
  return { stored, on };
}

export const undoCopy = (run: OperationRun, node: Participant, input: TaskInput<"drbd.remove-copy">) =>
  run.step(phrase("step.undo-disk", { device: input.device, node: node.name }), { node: node.name }, () =>
    run.task(node, "drbd.remove-copy", input, SPACE_TASK_S),
  );

/** A node that failed during an earlier attempt could not remove its volume or file. It keeps one that was used since. */
export async function undoEarlierAttempt(run: OperationRun, node: Participant, drbd: string): Promise<void> {
  const { unfinishedDisks = [] } = await run.task(node, "host.report", {});
  const left = unfinishedDisks.find(({ name, kind }) => name === drbd && kind === "copy");
  if (left && spaceKindOf(left.device))
    await undoCopy(run, node, { drbd, device: left.device, isLate: true });
}
