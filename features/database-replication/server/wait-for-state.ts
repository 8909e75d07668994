import { setTimeout as pause } from "node:timers/promises";
import type { ReplicatedDatabase } from "@/features/database-replication/protocol";
import type { ClusterState } from "@/protocol/console-state";
import { phrase, problemError } from "@/protocol/phrase";
import type { OperationRun } from "@/server/operations/engine/operation-run";

const SECONDS = 120;

/** Pacemaker is idle while the nodes agree on a primary, so waiting for its transition would end too early. */
export const waitForState = (
  run: OperationRun,
  cluster: () => ClusterState | null,
  database: string,
  wanted: readonly ReplicatedDatabase["state"][],
): Promise<void> =>
  run.step(phrase("step.wait-database", { database }), {}, async () => {
    const deadline = performance.now() + SECONDS * 1000;
    while (!cluster()?.databases.some(({ name, state }) => name === database && wanted.includes(state))) {
      if (performance.now() > deadline)
        throw problemError({ code: "replication.not-ready", params: { database, seconds: SECONDS } });
      await pause(250);
    }
  });
