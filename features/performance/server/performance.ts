import { KEPT_MS, loadSampleSchema } from "@/features/performance/protocol";
import { diskFilling } from "@/features/performance/server/disk-filling";
import { LoadRecorder } from "@/features/performance/server/load-recorder";
import type { Prisma } from "@/server/database/generated/client";
import { GroupCommit } from "@/server/database/group-commit";
import type { FeatureParts } from "@/server/feature-parts";
import type { DeleteOld } from "@/server/history/retention";
import type { Handlers } from "@/server/http/api-routes";
import { requireNode } from "@/server/operations/executors/node-operations";
import type { Ending } from "@/server/shut-down";

/** Nobody waits for a sample, so each write may collect those of many nodes. */
const SAMPLES_COLLECTED_MS = 500;

export const performanceHandlers = ({
  clusters,
  database,
}: FeatureParts): Pick<Handlers, "getNodePerformance"> => ({
  async getNodePerformance({ params }) {
    const { id: clusterId, definition } = clusters.require(params.id);
    const { serverId } = requireNode(definition, params.name);
    database.require();
    const at = Date.now();
    const rows = await database.prisma.loadSample.findMany({
      where: { clusterId, serverId, at: { gte: new Date(at - KEPT_MS), lte: new Date(at) } },
      orderBy: { at: "asc" },
    });
    return { at, samples: rows.map(({ sample }) => loadSampleSchema.parse(sample)) };
  },
});

/** Stores the load that nodes report. */
export function startPerformance({ hub, clusters, database, log }: FeatureParts): Ending[] {
  const recorder = new LoadRecorder();
  // In SQL, because Prisma compiles `createMany` again for each number of rows.
  const commits = new GroupCommit(
    (rows: Prisma.LoadSampleCreateManyInput[]) => database.prisma.$executeRaw`
      INSERT INTO "LoadSample" SELECT * FROM json_populate_recordset(NULL::"LoadSample", ${JSON.stringify(rows)}::text::json)
      ON CONFLICT DO NOTHING`,
    SAMPLES_COLLECTED_MS,
  );
  let saving: Promise<unknown> = Promise.resolve();
  clusters.addTroubles(diskFilling(recorder));
  hub.onReport((serverId, { host, at }) => {
    const clusterId = host && clusters.ofServer(serverId)?.id;
    if (!host || !clusterId) return;
    const sample = recorder.take(serverId, host, at);
    if (!sample || database.state === "down") return;
    saving = commits
      .add([{ clusterId, serverId, at: new Date(at), sample }])
      .catch((error) => log.warn({ err: error, serverId }, "a sample of a node's load was not saved"));
  });
  return [["load samples", async () => void (await saving)]];
}

/** Samples are kept for a day, however long the history is. */
export const deleteOldLoad: DeleteOld = async ({ prisma }) => {
  await prisma.loadSample.deleteMany({ where: { at: { lt: new Date(Date.now() - KEPT_MS) } } });
};
