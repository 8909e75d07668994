import type { FeatureParts } from "@/server/feature-parts";
import type { Schedules } from "@/server/schedule/withdrawn-rights";

export const plannedUpdates = ({ database: { prisma } }: FeatureParts): Schedules => ({
  kind: "updates",
  needs: "cluster.update-servers",
  creators: () => prisma.updateWindow.findMany({ select: { clusterId: true, by: true } }),
  drop: async (where) => (await prisma.updateWindow.deleteMany({ where })).count,
});
