import { randomUUID } from "node:crypto";
import type { ClusterState } from "@/protocol/console-state";
import type { Access } from "@/server/access/access";
import { RequestAudit } from "@/server/audit/request-audit";
import { sampleDefinition } from "@/server/clusters/sample-reports";
import { historyHandlers } from "@/server/history/cluster-history";
import { type HistoryCluster, readIncidents } from "@/server/history/incident-reader";
import { StateRecorder } from "@/server/history/state-recorder";
import { createApiRoutes, type Handlers } from "@/server/http/api-routes";
import { storageGuard } from "@/server/http/storage-guard";
import type { CallerGuard } from "@/server/identity/caller-guard";
import { createLog } from "@/server/log";
import { sharedDatabase } from "@/server/testing/database-under-test";

const log = createLog("silent");
export const START = Date.UTC(2026, 0, 1, 12);

/** Starts a database for the tests of this file. Each `scene` is a cluster in it. */
export function recordedHistory() {
  const shared = sharedDatabase();

  /** A recorder whose clock only moves when a test sets it, and the API of a new cluster. */
  function scene() {
    const database = shared.database();
    const clusterId = randomUUID();
    const clock = { now: START };
    const recorder = new StateRecorder(database, log, () => clock.now);
    const clusters = {
      everKnown: async () => ({
        id: clusterId,
        definition: sampleDefinition,
        revision: 1,
        creationOperationId: null,
        approval: false,
      }),
      readIncidents: (cluster: HistoryCluster, time: { from?: number; to?: number }) =>
        readIncidents({ database, outages: [] }, cluster, time, Date.now()),
    };
    const handlers = historyHandlers({ database, clusters, recorder }) as unknown as Handlers;
    const guard = { require: async () => ({ user: { name: "admin" } }) } as unknown as CallerGuard;
    const access = { requireEndpoint: async () => undefined } as unknown as Access;
    const audit = new RequestAudit({ record: async () => {} }, () => undefined);
    const storage = storageGuard({ database } as never);
    const app = createApiRoutes(handlers, guard, access, audit, storage, "test", log);
    const ask = async (path: string) => {
      const answer = await app.request(`/api/v1/clusters/${clusterId}/${path}`);
      return { status: answer.status, headers: answer.headers, text: await answer.text() };
    };
    const get = async (path: string) => JSON.parse((await ask(path)).text);
    const observe = async (at: number, state: ClusterState) => {
      clock.now = at;
      recorder.observe({ [clusterId]: { ...state, id: clusterId } });
      await recorder.write();
    };
    return { clusterId, clock, recorder, ask, get, observe };
  }

  return {
    get database() {
      return shared.database();
    },
    scene,
  };
}
