import { hasOwnCopyOn } from "@/protocol/application";
import type { ClusterState } from "@/protocol/console-state";
import { phrase } from "@/protocol/phrase";
import type { OperationRun } from "@/server/operations/engine/operation-run";

/** Names the copies that stay on a server that leaves. `state`: from before it left. */
export async function nameDataLeftBehind(
  run: OperationRun,
  state: ClusterState | null,
  node: string,
): Promise<void> {
  for (const { name: application, dataSets } of Object.values(state?.applications ?? {})) {
    const kept = dataSets.filter((dataSet) => hasOwnCopyOn(dataSet, node));
    for (const resource of new Set(kept.map((each) => each.resource)))
      await run.check(phrase("check.data-stays", { resource }), { node }, async () => ({
        state: "warning",
        finding: phrase("application.copy-stays", { node, application }),
      }));
  }
}
