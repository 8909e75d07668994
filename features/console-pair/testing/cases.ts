import type { FeatureCases } from "@/e2e/feature-cases";
import { excuses } from "@/lab/torture/month/played";
import { badCluster, badRequiredReason } from "@/protocol/testing/bad-fields";

export const consolePairCases = {
  requests: (clusterId) => ({
    "cluster.move-console": {
      good: { clusterId, reason: "Standby" },
      bad: { ...badCluster, ...badRequiredReason },
    },
  }),
  dialogsElsewhere: {
    "move-console": "features/console-pair/console-pair.e2e.ts › the console moves with its data",
  },
  secondMonth: { "cluster.move-console": excuses.noData },
} satisfies FeatureCases;
