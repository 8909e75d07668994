import { findDataSet } from "@/features/database-replication/server/copy-standings";
import { newestCopyOf } from "@/protocol/application";
import type { ClusterState } from "@/protocol/console-state";
import { phrase } from "@/protocol/phrase";
import type { OperationRun } from "@/server/operations/engine/operation-run";

/** A step that names the newest copy. It comes before the clean-up, which deletes the nodes' records. */
export function tellNewest(run: OperationRun, cluster: ClusterState | null, database: string): Promise<void> {
  const dataSet = findDataSet(cluster?.applications ?? {}, database);
  const node = dataSet && newestCopyOf(dataSet)?.place;
  return run.check(phrase("step.database-keep", { database }), {}, async () =>
    node
      ? { state: "succeeded", finding: phrase("finding.database-newest", { node }) }
      : { state: "warning", finding: phrase("finding.database-newest-unknown") },
  );
}
