import type { revisionReason } from "@/protocol/revision-summary";
import type { ExecutorParts } from "@/server/operations/engine/operation-kind";
import type { OperationRun } from "@/server/operations/engine/operation-run";
import { setResourceOnline } from "@/server/operations/executors/resource-operations";

/** Brings resources online in this order, or takes them offline in the reverse order, and waits for each. */
export async function turnResources(
  run: OperationRun,
  parts: ExecutorParts,
  clusterId: string,
  resources: readonly string[],
  to: "online" | "offline",
  reason?: ReturnType<typeof revisionReason>,
): Promise<void> {
  const type = to === "online" ? "resource.bring-online" : "resource.take-offline";
  for (const resource of to === "online" ? resources : [...resources].reverse())
    await setResourceOnline(run, { id: run.id, type, clusterId, resource }, parts, reason);
}
