import { randomUUID } from "node:crypto";
import { HOUR_MS } from "@/common/time-units";
import { clusterOptionsOf } from "@/compiler/editing/cluster-objects";
import type { StoredWindow, WindowStore } from "@/features/maintenance-windows/server/window-store";
import { toProblem } from "@/protocol/problem";
import type { FeatureParts } from "@/server/feature-parts";
import { isTemporary } from "@/server/operations/request-for";
import type { DueWork, Schedule } from "@/server/schedule/schedule";

/** Who requests the end of a maintenance. No user can have this name. */
const REQUESTER = "(maintenance window)";
const FIRST_RETRY_MS = 60_000;
const LONGEST_RETRY_MS = HOUR_MS;

/** Begins and ends Pacemaker's maintenance mode for windows. A window ends only the maintenance that it began. */
export function maintenanceSchedule(
  { clusters, operations }: Pick<FeatureParts, "clusters" | "operations">,
  store: Pick<WindowStore, "recent" | "planned" | "dropPlanned" | "setPending">,
): Schedule {
  /** By window: when its end may be requested again, and the pause before that. */
  const retries = new Map<string, { at: number; pauseMs: number }>();

  const isOn = (clusterId: string) =>
    clusterOptionsOf(clusters.require(clusterId).definition)["maintenance-mode"] === "true";

  /** Of each cluster only the first unfinished window: the next one would take its maintenance for a user's. */
  const waitingTo = (step: StoredWindow["pending"]) =>
    clusters
      .all()
      .flatMap(({ id }) => store.recent(id).find(({ pending }) => pending !== null) ?? [])
      .filter(({ pending }) => pending === step);

  function beginning(window: StoredWindow): DueWork {
    const { clusterId, by, from, to } = window;
    const operationId = randomUUID();
    let isRequested = false;
    return {
      clusterId,
      by,
      at: from,
      latestStart: to,
      operationId,
      async start(request) {
        if (isOn(clusterId)) return;
        // The duty to end it is stored first, in case the console stops in between.
        await store.setPending(window, "end");
        isRequested = true;
        await request({ id: operationId, type: "cluster.maintenance", clusterId, on: true }).catch(
          async (thrown) => {
            if (isTemporary(toProblem(thrown).code)) await store.setPending(window, "begin");
            throw thrown;
          },
        );
      },
      async close() {
        if (!isRequested) await store.setPending(window, null);
      },
    };
  }

  /** Is retried until the maintenance is over: until then nothing fails over. */
  async function end(window: StoredWindow): Promise<void> {
    const { id, clusterId, to } = window;
    if (!isOn(clusterId)) {
      retries.delete(id);
      return store.setPending(window, null);
    }
    const last = retries.get(id);
    if (Date.now() < (last?.at ?? to)) return;
    const pauseMs = last ? Math.min(2 * last.pauseMs, LONGEST_RETRY_MS) : FIRST_RETRY_MS;
    retries.set(id, { at: Date.now() + pauseMs, pauseMs });
    await operations
      .request({ id: randomUUID(), type: "cluster.maintenance", clusterId, on: false }, REQUESTER)
      .catch((thrown) => {
        if (!isTemporary(toProblem(thrown).code)) throw thrown;
        retries.delete(id);
      });
  }

  return {
    plans: {
      kind: "windows",
      needs: "cluster.maintenance",
      creators: async () => clusters.all().flatMap(({ id }) => store.planned(id)),
      drop: ({ clusterId, by }) => store.dropPlanned(clusterId, by),
      due: async (now) =>
        waitingTo("begin")
          .filter(({ from }) => from <= now)
          .map(beginning),
    },
    duties: () =>
      waitingTo("end").map((window) => ({ clusterId: window.clusterId, start: () => end(window) })),
  };
}
