import { TRANSFER_S } from "@/features/snapshots/protocol";
import { phrase, problemError } from "@/protocol/phrase";
import type { Executor, OperationKind } from "@/server/operations/engine/operation-kind";
import { requireNode } from "@/server/operations/executors/node-operations";
import { findDisk } from "@/server/operations/steps/find-disk";
import { turnResources } from "@/server/operations/steps/turn-resources";

export const foreseeRollBack: OperationKind<"snapshot.roll-back">["foresee"] = (
  { clusterId, resource, node },
  parts,
) => {
  const owner = parts.stateOf(clusterId)?.resources[resource]?.owner;
  if (owner && owner !== node) throw problemError({ code: "snapshot.not-on-owner" });
};

/** Stops only the file system and what follows it, so that the volume below stays available. */
export const rollBack: Executor<"snapshot.roll-back"> = async (
  run,
  { clusterId, resource, node, snapshot },
  parts,
) => {
  const { definition, disk } = await findDisk(parts, { clusterId, resource });
  const on = requireNode(definition, node);
  const named = { resource, snapshot };
  await run.step(phrase("step.check-rollback", { snapshot }), { node }, () =>
    run.task(on, "snapshot.check-rollback", named, 150),
  );
  await turnResources(run, parts, clusterId, [resource], "offline");
  try {
    await run.step(phrase("step.roll-back-snapshot", { snapshot }), { node }, () =>
      run.task(on, "snapshot.roll-back", named, TRANSFER_S),
    );
  } catch {
    // The failed step shows the cause.
    throw problemError({ code: "snapshot.left-offline", params: { disk: resource } });
  }
  if (disk.meta["target-role"] !== "Stopped")
    await turnResources(run, parts, clusterId, [resource], "online");
};
