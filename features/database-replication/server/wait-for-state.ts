import { poll } from "@/common/poll";
import type { ReplicatedDatabase } from "@/features/database-replication/protocol";
import type { ClusterState } from "@/protocol/console-state";
import { phrase, problemError } from "@/protocol/phrase";
import type { OperationRun } from "@/server/operations/engine/operation-run";

const SECONDS = 120;

/** Whether the console shows this of the database before the time is over. */
export async function becomes(
  cluster: () => ClusterState | null,
  database: string,
  seconds: number,
  isWanted: (database: ReplicatedDatabase) => boolean,
): Promise<boolean> {
  const isReached = () =>
    cluster()?.databases.some((each) => each.name === database && isWanted(each)) ?? false;
  return poll(isReached, { withinMs: seconds * 1000, everyMs: 250 });
}

/** Pacemaker is idle while the nodes agree on a primary, so waiting for its transition would end too early. */
export const waitForState = (
  run: OperationRun,
  cluster: () => ClusterState | null,
  database: string,
  isWanted: (database: ReplicatedDatabase) => boolean,
): Promise<void> =>
  run.step(phrase("step.wait-database", { database }), {}, async () => {
    if (!(await becomes(cluster, database, SECONDS, isWanted)))
      throw problemError({ code: "replication.not-ready", params: { database, seconds: SECONDS } });
  });
