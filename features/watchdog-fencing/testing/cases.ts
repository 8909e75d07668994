import type { FeatureCases } from "@/e2e/feature-cases";
import { badCluster } from "@/protocol/testing/bad-fields";
import { notIds, notNull, notTexts } from "@/protocol/testing/bad-values";

const tried = "features/watchdog-fencing/watchdog-fencing.e2e.ts › two servers without a fence device";
const ownTorture = {
  excuse: "It needs watchdogs and a third vote. `npm run torture -- --watchdog` has both.",
};

export const watchdogCases = {
  requests: (clusterId) => ({
    "watchdog-fencing.enable": { good: { clusterId }, bad: { ...badCluster, witnessServerId: notIds } },
    "watchdog-fencing.test": {
      good: { clusterId, node: "alpha", confirmName: "alpha" },
      bad: { ...badCluster, node: notTexts, confirmName: notTexts },
    },
    "watchdog-fencing.disable": {
      good: { clusterId },
      bad: { ...badCluster, confirmNoFencing: notNull(notTexts), reason: notTexts },
    },
  }),
  dialogsElsewhere: { "watchdog-on": tried, "watchdog-off": tried, "watchdog-test": tried },
  secondMonth: {
    "watchdog-fencing.enable": ownTorture,
    "watchdog-fencing.disable": ownTorture,
    "watchdog-fencing.test": ownTorture,
  },
} satisfies FeatureCases;
