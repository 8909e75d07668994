import { DrillStore } from "@/features/drills/server/drill-store";
import { MISSED_AFTER_MS } from "@/features/drills/server/run-drill";
import type { FeatureParts } from "@/server/feature-parts";
import type { DueWork, Schedule } from "@/server/schedule/schedule";

export function drillSchedule({ database }: FeatureParts): Schedule {
  const table = database.prisma.drillSchedule;
  const drills = new DrillStore(database);
  return {
    plans: {
      kind: "drills",
      needs: "drill.run",
      creators: () =>
        table.findMany({ select: { clusterId: true, by: true }, distinct: ["clusterId", "by"] }),
      drop: async (where) => (await table.deleteMany({ where })).count,
      due: async (now) =>
        (await drills.due(now)).map((due): DueWork => {
          const { operationId: id, clusterId, plan, confirmName, at, by } = due;
          return {
            clusterId,
            by,
            at,
            latestStart: at + MISSED_AFTER_MS,
            operationId: id,
            start: (request) =>
              request({ id, type: "drill.run", clusterId, plan, confirmName, scheduledAt: at }),
            async close(skipped) {
              if (skipped) await drills.skip(due, skipped);
              await drills.advance(due, Date.now());
            },
          };
        }),
    },
  };
}
