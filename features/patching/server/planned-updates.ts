import { updateScopeSchema } from "@/features/patching/protocol";
import type { FeatureParts } from "@/server/feature-parts";
import type { DueWork, Schedule } from "@/server/schedule/schedule";

export const updateSchedule = ({ database: { prisma } }: FeatureParts): Schedule => ({
  plans: {
    kind: "updates",
    needs: "cluster.update-servers",
    creators: () => prisma.updateWindow.findMany({ select: { clusterId: true, by: true } }),
    drop: async (where) => (await prisma.updateWindow.deleteMany({ where })).count,
    async due(now) {
      const rows = await prisma.updateWindow.findMany({ where: { from: { lte: new Date(now) } } });
      return rows.map(({ clusterId, by, operationId: id, from, to, updates }): DueWork => {
        const window = { from: from.getTime(), to: to.getTime() };
        const type = "cluster.update-servers";
        return {
          clusterId,
          by,
          at: window.from,
          latestStart: window.to,
          operationId: id,
          start: (request) =>
            request({ id, type, clusterId, updates: updateScopeSchema.parse(updates), window }),
          close: () => prisma.updateWindow.deleteMany({ where: { operationId: id } }),
        };
      });
    },
  },
});
